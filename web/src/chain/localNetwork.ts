import { ask } from "../../../sdk/site/server";
import { sleep } from "../../../sdk/sleep";
import { UserFacingError } from "../ui/userFacingError";
import type { Site } from "./site";
import { t } from "../ui/language";

const POLL_MS = 500;

/** Requests native tokens and other tokens from the local network's faucet, and waits until they have arrived. */
export const askFaucet = (site: Site, address: string): Promise<void> => runJob(site, "faucet", { address });

/** Advances the clocks of the local chains, and waits until cross-chain messaging and layer 2 are working again. */
export const passDays = (site: Site, days: number): Promise<void> => runJob(site, "clock", { days });

async function runJob({ server }: Site, name: string, body: object): Promise<void> {
  const { job } = await ask<{ readonly job: number }>(server, `/local/${name}`, body);
  for (;;) {
    await sleep(POLL_MS);
    const { isDone, failure } = await ask<{ isDone: boolean; failure?: string }>(server, `/local/jobs/${job}`);
    if (failure !== undefined) {
      throw new UserFacingError("LOCAL_NETWORK", t("Local network error: {failure}", { failure }));
    }
    if (isDone) return;
  }
}
