/** The service worker's texts. It runs without the app, so it cannot use the app's translation files. */
export const TEXTS = {
  en: {
    move: { title: "Your move", body: "Return to your game before the clock runs out." },
    invitation: { title: "Your invitation was accepted", body: "Your opponent is waiting for you." },
    offline: {
      title: "You are offline",
      body: "This site cannot be reached. Your account and funds are safe. If you are in a game, your clock is still running.",
      retry: "Try again",
    },
  },
  "zh-Hans": {
    move: { title: "轮到你了", body: "请在超时前回到对局。" },
    invitation: { title: "你的邀请已被接受", body: "对手正在等你。" },
    offline: {
      title: "网络已断开",
      body: "暂时无法连接到本站。你的账户和资金是安全的。如果你正在对局，计时仍在继续。",
      retry: "重试",
    },
  },
} as const;
