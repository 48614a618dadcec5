import { expect } from "chai";
import { getBytes } from "ethers";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { TOKEN_COOKIE } from "../../protocol/api/tokens";
import { ownKeyOf, type KeyStore } from "../../sdk/site/playerAccount";
import { IndexedDbStore, type IndexedDb, type WebLocks } from "../../sdk/store/indexedDbStore";
import type { Journal } from "../../web/src/chain/journal";
import { pinnedByRelease } from "../support/released/pinned";
import { namesReadFromStorage } from "../support/released/storageNames";
import { BrowserProfile } from "../support/web/browserProfile";

interface ReleasedStorage {
  /** The names that the release reads, by the kind of storage. */
  readonly names: Readonly<Record<string, readonly string[]>>;
  readonly cookie: string;
  /** What the release stored for a player who signed in with the public test phrase. */
  readonly profile: {
    readonly localStorage: Readonly<Record<string, string>>;
    readonly wrappingKey: string;
    readonly secrets: Readonly<Record<string, Readonly<Record<"iv" | "data", string>>>>;
  };
  readonly expected: Readonly<Record<"address" | "words" | "sessionKey" | "transactions" | "seat", unknown>>;
}

interface App {
  readonly store: KeyStore;
  readonly remembered: { readonly value: { readonly address: string } | undefined };
  readonly Journal: typeof Journal;
  ownWords(account: object): { words(): Promise<string> };
  signedSeat(table: string): unknown;
  openDraftEntry(name: string): Promise<{ readonly saved: unknown }>;
}

const MODULES = [
  "account/owner",
  "account/remembered",
  "chain/journal",
  "features/play/signedSeats",
  "features/world/actions/savedDraft",
];
const NETWORK = { id: "network", chainId: 56, rollup: `0x${"ab".repeat(20)}` } as ReadyNetwork;
const FREE_LOCKS: WebLocks = { request: (_name, _options, held) => held({}) };

async function restored({ localStorage, wrappingKey, secrets }: ReleasedStorage["profile"]): Promise<BrowserProfile> {
  const profile = new BrowserProfile();
  for (const [name, value] of Object.entries(localStorage)) profile.items.set(name, value);
  const key = await crypto.subtle.importKey("raw", Uint8Array.from(getBytes(wrappingKey)), "AES-GCM", false, [
    "encrypt",
    "decrypt",
  ]);
  const sealed = Object.entries(secrets).map(([name, { iv, data }]) => [
    name,
    { iv: getBytes(iv), data: getBytes(data).buffer },
  ]);
  await profile.write("cos-gamenet", "secrets", { "wrapping-key": key, ...Object.fromEntries(sealed) });
  return profile;
}

for (const [release, { names, cookie, profile, expected }] of pinnedByRelease<ReleasedStorage>("browserStorage.json")) {
  describe(`Browser storage of ${release}`, () => {
    const why =
      `Browsers keep what ${release} stored, including recovery phrases and the secrets of wagered games. Keep ` +
      "reading it under the same name and in the same format. Store anything else under a new name";

    it("still reads every name that the release stored data under", () => {
      const current = namesReadFromStorage();
      for (const [storage, released] of Object.entries(names)) {
        expect(
          released.filter((name) => !current[storage]?.includes(name)),
          `${why}. Missing in ${storage}`,
        ).to.deep.equal([]);
      }
      expect(TOKEN_COOKIE, why).to.equal(cookie);
    });

    it("finds a player's account, recovery phrase, session key, pending transaction and seat", async () => {
      const browser = await restored(profile);
      const app = browser.open<App>(MODULES);
      const address = app.remembered.value?.address ?? "";
      const found = {
        address,
        words: await app.ownWords({ address }).words().catch(String),
        sessionKey: await ownKeyOf(NETWORK, address, app.store),
        transactions: new app.Journal(browser.localStorage, NETWORK.id, address).entries(),
        seat: app.signedSeat("7-1"),
      };
      expect(found, why).to.deep.equal(expected);
    });

    it("finds a parcel's draft and a channel's record in their IndexedDB object stores", async () => {
      const browser = new BrowserProfile();
      await browser.write("keyval-store", "keyval", { draft: "scene" });
      await browser.write("game", "channels", { "0xa": "record" });
      expect((await browser.open<App>(MODULES).openDraftEntry("draft")).saved, why).to.equal("scene");
      const channels = await IndexedDbStore.open(browser.indexedDB as IndexedDb, FREE_LOCKS, "game");
      expect(await channels.load("0xa").catch(String), why).to.equal("record");
      await channels.close();
    });
  });
}
