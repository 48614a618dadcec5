import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { CORE_CONTRACT_NAMES, type CoreContractName } from "../../../protocol/api/onchainConfig";
import { GUEST_MARK, isGuest } from "../../../protocol/layer2/guest";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import type { SdkError } from "../../../sdk/errors";
import { keyName, leaveBrowser, memoryKeyStore, type PlayerAccount } from "../../../sdk/site/playerAccount";
import type { Fetch } from "../../../sdk/transport/fetch";
import { resolveAccount } from "../../../web/src/chain/receiver";
import { Site } from "../../../web/src/chain/site";
import { codeOf } from "../../support/failures";
import { ticTacToeRules } from "../../support/games/ticTacToeRules";
import { accountOf, now } from "../../support/layer2/sequencer";
import { walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";
import { FREE, NETWORK, newGuest } from "../../support/scenes/playScene";

const inScene = (test: (scene: Scene) => Promise<void>) => () => withScene(ticTacToeRules, 1_000n, test);

const open = ({ game }: Scene, { account, balance }: PlayerAccount, stake: bigint) =>
  account.openSession(balance, { ...FREE, game, stake, players: 2, setup: new Uint8Array(), startBy: now() + 60n });

/** Returns the reason why a transaction was not executed. */
const rejectionOf = (sent: Promise<unknown>) =>
  sent.then(
    () => "executed",
    ({ code, context }: SdkError) => context.error ?? code,
  );

/** The home chain's responses about an address that has never been used there. */
const UNUSED: Record<string, string> = { eth_getTransactionCount: "0x0", eth_getCode: "0x" };

/** A sequencer that claims that every address is a guest's. */
const lying: Fetch = async () => Response.json({ accounts: [{ keys: [{ asset: GUEST_MARK }] }] });

const HOME = { chainId: NETWORK.chainId, name: "Home", nativeSymbol: "BNB", walletRpc: "", gateway: ZeroAddress };
const CONTRACTS = Object.fromEntries(CORE_CONTRACT_NAMES.map((name) => [name, ZeroAddress])) as Record<
  CoreContractName,
  string
>;

/** Returns a site whose home chain gives these responses, by RPC method. All other requests go to `sequencer`. */
function siteAt(origin: string, sequencer: Fetch = fetch, responses = UNUSED): Site {
  const fetcher: Fetch = async (url, init) => {
    if (!url.endsWith("/rpc")) return sequencer(url, init);
    const calls = JSON.parse(init.body ?? "[]") as readonly { id: number; method: string }[];
    return Response.json(calls.map(({ id, method }) => ({ id, result: responses[method] })));
  };
  return new Site({ origin, fetcher }, NETWORK, { chains: [HOME], contracts: CONTRACTS, tokens: [] });
}

describe("Web app: guest accounts", () => {
  it(
    "stores only a key that can play free games, and can neither wager nor spend [GUEST-1]",
    inScene(async (scene) => {
      const keys = memoryKeyStore();
      const stored: string[] = [];
      const put = (name: string, value: string): Promise<void> => {
        stored.push(name);
        return keys.put(name, value);
      };
      const guest = await newGuest(scene, { ...keys, put });
      expect(stored).to.deep.equal([keyName(NETWORK, guest.address)]);
      expect(guest.key).not.to.equal(guest.address);

      const { account, balance, address } = guest;
      expect(await rejectionOf(open(scene, guest, 1n))).to.equal("OVER_BUDGET");
      expect(await rejectionOf(account.transferToNew(balance, walletOf(0).address, 1n, 0))).to.equal("WRONG_SCOPE");
      expect(await rejectionOf(account.revokeKey(address))).to.equal("WRONG_SCOPE");
      expect(await rejectionOf(open(scene, guest, 0n))).to.equal("executed");
    }),
  );

  it(
    "leaves a revoked guest key without any use, and keeps the account marked [GUEST-3]",
    inScene(async (scene) => {
      const keys = memoryKeyStore();
      const guest = await newGuest(scene, keys);
      const { session } = await open(scene, guest, 0n);
      await leaveBrowser(NETWORK, guest.address, guest, keys);
      expect(await keys.get(keyName(NETWORK, guest.address))).to.equal(undefined);
      expect((await scene.api.accountsOfKey(guest.key)).leaves).to.deep.equal([]);
      expect(await rejectionOf(open(scene, guest, 0n))).to.equal("NOT_A_SIGNER");
      expect(await rejectionOf(guest.account.leaveSession(session, guest.balance))).to.equal("NOT_A_SIGNER");
      expect((await scene.api.accountsOf(guest.address)).map(isGuest)).to.deep.equal([true]);
    }),
  );

  it(
    "does not make a player a guest who is given a marked account",
    inScene(async ({ api, account }) => {
      const attacker = await account(0);
      const victim = walletOf(1).address;
      const rights = { expiry: now() + 600n, scope: SCOPE.Games, gameId: 0n, budget: 0n };
      await attacker.grantKey({ ...rights, key: walletOf(0).address, asset: GUEST_MARK });
      expect(isGuest((await api.account(accountOf(0)))!)).to.equal(true);
      await attacker.changeOwner(victim);
      expect((await api.accountsOf(victim)).map(isGuest)).to.deep.equal([false, false]);
    }),
  );

  it(
    "rejects a guest's address as a receiver with NOT_A_RECEIVER, and accepts any address while the sequencer is down [GUEST-1]",
    inScene(async (scene) => {
      const { address } = await newGuest(scene);
      const site = siteAt(scene.baseUrl);
      expect(await codeOf(resolveAccount(site, address))).to.equal("NOT_A_RECEIVER");
      expect(await codeOf(resolveAccount(site, walletOf(0).address))).to.equal("done");
      expect(await codeOf(resolveAccount(siteAt("http://127.0.0.1:9"), walletOf(0).address))).to.equal("done");
    }),
  );

  it("accepts the user's own address as a receiver, even if the sequencer calls it a guest's [GUEST-1]", async () => {
    const { address } = walletOf(0);
    const site = siteAt("", lying);
    expect(await codeOf(resolveAccount(site, address))).to.equal("NOT_A_RECEIVER");
    expect(await resolveAccount(site, address, undefined, address.toLowerCase())).to.deep.equal({ address });
  });

  it("accepts a contract or an address that has sent a transaction, whatever the sequencer says [GUEST-1]", async () => {
    const { address } = walletOf(0);
    for (const used of [{ eth_getTransactionCount: "0x1" }, { eth_getCode: "0x60" }]) {
      expect(await resolveAccount(siteAt("", lying, { ...UNUSED, ...used }), address)).to.deep.equal({ address });
    }
  });
});
