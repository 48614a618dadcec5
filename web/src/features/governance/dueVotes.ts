import type { DueVotes } from "../../../../protocol/apps/governance/governanceApi";
import { ask } from "../../../../sdk/site/server";
import { remembered } from "../../account/remembered";
import { readyNetwork, server } from "../../chain/networkState";
import { SOON_MS, useCachedQuery } from "../../chain/queries";

/** Longer timers overflow. */
const MAX_SECONDS = 86_400;

/** Counts the running votes that wait for the account that is signed in. */
export function useDueVotes(): number {
  const contracts = readyNetwork()?.onchain?.contracts;
  const account = contracts && remembered.value?.address.toLowerCase();
  const read = async (): Promise<DueVotes> => (account ? ask(server, `/api/voters/${account}`) : { due: 0 });
  const { value } = useCachedQuery(`votes ${account}`, () => read().catch((): DueVotes => ({ due: 0 })), {
    topics: account ? [contracts.StakeGovernor] : [],
    everyMs: (due) => due?.nextSeconds && SOON_MS + 1_000 * Math.min(due.nextSeconds, MAX_SECONDS),
  });
  return value?.due ?? 0;
}
