import type { TokenChallenge, TokenSolution } from "../../../protocol/api/tokens";

/**
 * Solves the proof of work for a client token in a Web Worker, so that it does not compete with rendering. The build puts
 * this module in the place of the SDK's `solveChallenge`.
 */
export function solveChallenge(challenge: TokenChallenge): Promise<TokenSolution> {
  const worker = new Worker(new URL("./challenge.worker.ts", import.meta.url), { type: "module" });
  return new Promise<TokenSolution>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<TokenSolution>) => resolve(data);
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(challenge);
  }).finally(() => worker.terminate());
}
