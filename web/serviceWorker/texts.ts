/** The service worker's texts. It runs without the app, so it cannot use the app's translation files. */
export const TEXTS = {
  en: {
    move: { title: "Your move", body: "Return to your game before the clock runs out." },
    extraTime: { title: "Your move", body: "Your game was interrupted, so you have extra time to return to it." },
    invitation: { title: "Your opponent is here", body: "Open the invitation to start your game." },
    recovery: {
      title: "Your savings key may be replaced",
      body: "A recovery partner has voted to replace it. If you still have the key, check in now to stop this.",
    },
    payment: {
      title: "A savings transaction is scheduled",
      body: "If you do not expect it, cancel it before it is due.",
    },
    claim: { title: "A claim in your cover club", body: "You share its cost, so vote on it within seven days." },
    settlement: { title: "The vote on your claim has ended", body: "Settle the claim before it expires." },
    offline: {
      title: "You are offline",
      body: "This site cannot be reached. Your account and funds are safe. If you are in a game, your clock is still running.",
      retry: "Try again",
    },
  },
  "zh-Hans": {
    move: { title: "轮到你了", body: "请在超时前回到对局。" },
    extraTime: { title: "轮到你了", body: "对局曾中断，你有额外的时间回到对局。" },
    invitation: { title: "对手来了", body: "打开邀请即可开始对局。" },
    recovery: {
      title: "你的储蓄密钥可能被替换",
      body: "一位恢复伙伴已投票替换它。如果密钥仍在你手中，请立即签到以阻止替换。",
    },
    payment: { title: "储蓄账户有一笔预定交易", body: "如果这不是你预期的交易，请在到期前取消。" },
    claim: { title: "你的互助会有新的理赔申请", body: "你需要分摊费用，请在七天内投票。" },
    settlement: { title: "你的理赔投票已结束", body: "请在理赔过期前结算。" },
    offline: {
      title: "网络已断开",
      body: "暂时无法连接到本站。你的账户和资金是安全的。如果你正在对局，计时仍在继续。",
      retry: "重试",
    },
  },
} as const;
