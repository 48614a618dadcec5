import { expect } from "chai";
import type { Journal } from "../../../web/src/chain/journal";
import type { UnsavedRuns } from "../../../web/src/features/play/daily/unsavedRuns";
import { codeOf } from "../../support/failures";
import { BrowserProfile } from "../../support/web/browserProfile";

interface DraftEntry {
  readonly saved: unknown;
  save(draft: unknown): Promise<void>;
  discard(): Promise<void>;
}

interface Stores {
  readonly Journal: typeof Journal;
  readonly UnsavedRuns: typeof UnsavedRuns;
  remember(account: object): void;
  keepSeat(seat: object): void;
  setDoubted(session: bigint, isDoubted: boolean): void;
  note(account: string, safe: string, known: null): void;
  saveTrust(trust: object): void;
  openDraftEntry(name: string): Promise<DraftEntry>;
}

const MODULES = [
  "account/remembered",
  "chain/journal",
  "features/explorer/proof/trustMemory",
  "features/people/savings/watched",
  "features/play/daily/unsavedRuns",
  "features/play/signedSeats",
  "features/world/actions/savedDraft",
];
const NEWER = '{"version":2}';
const DRAFTS = ["keyval-store", "keyval"] as const;

function failingRequest(): object {
  const request = { error: new Error("the connection was lost"), onerror: (): void => undefined };
  queueMicrotask(() => request.onerror());
  return request;
}

describe("Web app: unreadable data in browser storage", () => {
  let profile: BrowserProfile;
  let app: Stores;

  beforeEach(() => {
    profile = new BrowserProfile();
    app = profile.open(MODULES);
  });

  const WRITES: Readonly<Record<string, () => unknown>> = {
    "the signed-in account": () => app.remember({ address: "0xa" }),
    "the transaction journal": () => new app.Journal(profile.localStorage, "net", "0xa").forget("id"),
    "the signed seats": () => app.keepSeat({ table: "1" }),
    "the doubted sessions": () => app.setDoubted(1n, true),
    "the notes about savings": () => app.note("0xa", "0xb", null),
    "the unsaved runs": () =>
      new app.UnsavedRuns(profile.localStorage, "0xa").keep({ gameId: 1, day: 1, seed: "0x", log: "0x", score: 1 }),
  };

  for (const [name, write] of Object.entries(WRITES)) {
    it(`refuses to change ${name} if the stored text is damaged or states a newer version`, () => {
      write();
      const [key = ""] = profile.items.keys();
      profile.items.set(key, "[");
      expect(write).to.throw(SyntaxError);
      expect([...profile.items]).to.deep.equal([[key, "["]]);
      profile.items.set(key, NEWER);
      expect(write).to.throw().with.property("code", "DATA_TOO_NEW");
      expect([...profile.items]).to.deep.equal([[key, NEWER]]);
    });
  }

  it("copies damaged trusted validator sets aside when it replaces them, and never replaces newer ones", () => {
    for (const [before, after] of [
      ["{", '{"signers":{}}'],
      [NEWER, NEWER],
      ["{}", '{"signers":{}}'],
    ] as const) {
      profile.items.set("trust", before);
      app.saveTrust({ signers: {} });
      expect(profile.items.get("trust")).to.equal(after);
    }
    expect(profile.items.get("unreadable trust")).to.equal("{");
  });

  it("neither replaces nor deletes a parcel's draft that it failed to read", async () => {
    await (await app.openDraftEntry("draft")).save("earlier");
    let failures = 1;
    const open = (name: string): unknown => (failures-- > 0 ? failingRequest() : profile.indexedDB.open(name));
    const entry = await profile.open<Stores>(MODULES, { indexedDB: { open } }).openDraftEntry("draft");
    await entry.save("later");
    await entry.discard();
    expect(entry.saved).to.equal(undefined);
    expect((await app.openDraftEntry("draft")).saved).to.equal("earlier");
  });

  it("throws DATA_TOO_NEW for a parcel's draft that states a newer version", async () => {
    await profile.write(...DRAFTS, { draft: { version: 2 } });
    expect(await codeOf(app.openDraftEntry("draft"))).to.equal("DATA_TOO_NEW");
  });
});
