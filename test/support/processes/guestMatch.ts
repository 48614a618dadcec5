import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import { ScriptedPlayer } from "../../../devnet/traffic/scriptedPlayer";
import { networkOf, serverAt } from "../../../sdk/command/studio";
import { enterAsGuest } from "../../../sdk/site/guest";
import { memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import { ask } from "../../../sdk/site/server";
import { tablesOffered } from "../../../sdk/site/tableSettings";

const TIMEOUT_MS = 240_000;

class ScriptedGuest extends ScriptedPlayer {
  constructor(
    origin: string,
    private readonly guest: PlayerAccount,
  ) {
    super(serverAt(origin));
  }

  override async enter(): Promise<PlayerAccount> {
    return this.guest;
  }
}

/** Has two new guests play a free game of tic-tac-toe at a site. It repeats no failed request, and throws instead. */
export async function playGuestMatch(origin: string): Promise<void> {
  const server = serverAt(origin);
  const network = await networkOf(server);
  // Each guest needs a client token of its own, which belongs to a `fetcher`.
  const enter = () => enterAsGuest({ origin, fetcher: (url, init) => fetch(url, init) }, network, memoryKeyStore());
  const guests = await Promise.all([enter(), enter()]);
  const players = guests.map(({ address }) => address);
  const [free] = tablesOffered(await ask(server, "/games/tic-tac-toe"), 2, { max: 0n, fast: 0n });
  const ticket = { ...free, room: players[0], players } as MatchmakingTicket;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const views = await Promise.all(guests.map((guest) => new ScriptedGuest(origin, guest).play(ticket, signal)));
  if (!views.every((view) => view?.isPaid === true)) throw new Error("The guests did not finish their game.");
}
