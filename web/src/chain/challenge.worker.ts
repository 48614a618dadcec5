import type { TokenChallenge } from "../../../protocol/api/tokens";
import { solveChallenge } from "../../../sdk/site/solveChallenge";

addEventListener("message", ({ data }: MessageEvent<TokenChallenge>) => {
  solveChallenge(data).then((solution) => postMessage(solution), reportError);
});
