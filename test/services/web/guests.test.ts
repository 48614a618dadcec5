import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { expect } from "chai";
import { ticketOf, type InvitationAction } from "../../../protocol/api/invitations";
import type { MatchmakingTicket, TableSettings } from "../../../protocol/api/lobby";
import { changeInvitation } from "../../../sdk/site/invitations";
import { findTable } from "../../../sdk/site/lobby";
import type { PlayerAccount } from "../../../sdk/site/playerAccount";
import { codeOf } from "../../support/failures";
import { ticTacToeRules } from "../../support/games/ticTacToeRules";
import { withScene, type Scene } from "../../support/scenes/layer2Scene";
import { FREE, NETWORK, newGuest, startPlaySite } from "../../support/scenes/playScene";
import { temporaryFolder } from "../../support/temporaryFolder";

const WAGER = { ...FREE, stake: "100" };
const creation = (settings: TableSettings) =>
  ({ type: "create", settings, nonce: randomUUID(), language: "en" }) as const;

async function startSite(scene: Scene) {
  const store = { sqlite: join(temporaryFolder("guests-"), "store.sqlite") };
  const { server, player, close } = await startPlaySite(scene, { store });
  const { signal } = new AbortController();
  return {
    host: await player(0),
    guest: await newGuest(scene),
    send: (sender: PlayerAccount, action: InvitationAction, settings: TableSettings) =>
      changeInvitation(server, NETWORK, sender, action, settings),
    seek: (seeker: PlayerAccount, ticket: MatchmakingTicket) => findTable({ server, player: seeker, ticket, signal }),
    close,
  };
}

const withSite = (test: (site: Awaited<ReturnType<typeof startSite>>, scene: Scene) => Promise<void>) => () =>
  withScene(ticTacToeRules, 1_000n, async (scene) => {
    const site = await startSite(scene);
    await test(site, scene).finally(site.close);
  });

describe("Web server: guests", () => {
  it(
    "seats a guest who accepts a free invitation",
    withSite(async ({ host, guest, send, seek }, { api }) => {
      const { id } = await send(host, creation(FREE), FREE);
      const ticket = ticketOf(await send(guest, { type: "join", id }, FREE))!;
      const [table] = await Promise.all([seek(host, ticket), seek(guest, ticket)]);
      const owners = (await api.session(table!))?.players.map(({ owner }) => owner);
      expect(owners).to.have.members([host.address, guest.address]);
    }),
  );

  it(
    "rejects a guest with ACCOUNT_REQUIRED who creates an invitation or accepts one with a wager [GUEST-1]",
    withSite(async ({ host, guest, send }) => {
      const { id } = await send(host, creation(WAGER), WAGER);
      expect(await codeOf(send(guest, { type: "join", id }, WAGER))).to.equal("ACCOUNT_REQUIRED");
      expect(await codeOf(send(guest, creation(FREE), FREE))).to.equal("ACCOUNT_REQUIRED");
    }),
  );

  it(
    "rejects a guest's ticket with ACCOUNT_REQUIRED if it is open to any opponent or has a wager [GUEST-1]",
    withSite(async ({ host, guest, seek }) => {
      const players = [host.address, guest.address];
      for (const ticket of [FREE, { ...FREE, room: "a" }, { ...WAGER, room: "a", players }]) {
        expect(await codeOf(seek(guest, ticket)), JSON.stringify(ticket)).to.equal("ACCOUNT_REQUIRED");
      }
    }),
  );
});
