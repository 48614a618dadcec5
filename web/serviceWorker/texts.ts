/** The service worker's texts. It runs without the app, so it cannot use the app's translation files. */
export const TEXTS = {
  en: {
    move: { title: "Your move", body: "Return to your game before the clock runs out." },
    extraTime: { title: "Your move", body: "Your game was interrupted, so you have extra time to return to it." },
    invitation: { title: "Your opponent is here", body: "Open the invitation to start your game." },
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
    offline: {
      title: "网络已断开",
      body: "暂时无法连接到本站。你的账户和资金是安全的。如果你正在对局，计时仍在继续。",
      retry: "重试",
    },
  },
} as const;
