import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect } from "chai";
import { TRANSACTIONS } from "../../../protocol/layer2/transactions/transactions";
import { CONTRACTS } from "../../../services/indexer/chains/contracts";
import { SENTENCES, ZERO_ADDRESS, findSentence } from "../../../web/src/features/explorer/sentences";
import type { ExplorerExtension } from "../../../web/src/chain/webApps";
import { SOURCES } from "../../support/web/texts";

/** Loads each application's `explorer.ts`. The list's own loaders use `import()`, which cannot load TypeScript in tests. */
const appExtensions = (): readonly ExplorerExtension[] =>
  readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
    .filter((file) => /^features.\w+.explorer\.ts$/.test(file))
    .map((file) => (createRequire(__filename)(join(SOURCES, file)) as { EXPLORER: ExplorerExtension }).EXPLORER);

describe("Web app: event descriptions in the explorer", () => {
  it("has a description template for every indexed event, and each template uses only that event's arguments", () => {
    const entries = [SENTENCES, ...appExtensions().map((each) => each.sentences)].flatMap(Object.entries<string>);
    const sentences = new Map(entries);
    expect(sentences.size, "an event has two sentences").to.equal(entries.length);
    const events = Object.entries(TRANSACTIONS).map(([name, { fields }]) => {
      return { contract: "Layer2", name, args: [...Object.keys(fields), "signer", "receiver", "session"] };
    });
    for (const [contract, { abi }] of Object.entries(CONTRACTS)) {
      abi.dynamic.forEachEvent(
        ({ name, inputs }) => void events.push({ contract, name, args: inputs.map((each) => each.name) }),
      );
    }
    const wrong = events.filter(({ contract, name, args }) => {
      const sentence = sentences.get(`${contract}.${name}`) ?? sentences.get(name);
      return (
        sentence === undefined || [...sentence.matchAll(/\{([^_}]+)/g)].some(([, arg = ""]) => !args.includes(arg))
      );
    });
    expect(wrong).to.deep.equal([]);
  });

  it("names the amount of every event that has one", () => {
    const tables = [SENTENCES, ...appExtensions().map((each) => each.sentences)];
    const vague: string[] = [];
    for (const [contract, { abi }] of Object.entries(CONTRACTS)) {
      abi.dynamic.forEachEvent(({ name, inputs }) => {
        const hasAmount = inputs.some((input) => /^(amounts?|total|shares)$/.test(input.name));
        const sentence = findSentence(tables, { contract, name, args: {} }) ?? "";
        if (hasAmount && !/_(cos|coin|token|asset|items|itemList|bond)\}/.test(sentence)) vague.push(name);
      });
    }
    // The event of a fast withdrawal does not say which asset was paid.
    expect(vague).to.deep.equal(["ExitFilled"]);
  });

  it("picks an event's description by its arguments, such as a burn for a Transfer to the zero address", () => {
    const account = `0x${"11".repeat(20)}`;
    for (const [name, args, key] of [
      ["TransferSingle", { from: ZERO_ADDRESS, to: account }, "TransferSingle:mint"],
      ["Transfer", { from: account, to: ZERO_ADDRESS }, "Transfer:burn"],
      ["Transfer", { from: account, to: account }, "Transfer"],
      ["BatchDelivered", { first: "7", last: "7" }, "BatchDelivered:single"],
      ["BatchDelivered", { first: "7", last: "8" }, "BatchDelivered"],
      ["SuspensionSet", { account, until: "9" }, "SuspensionSet"],
      ["SuspensionSet", { account, until: "0" }, "SuspensionSet:lifted"],
      ["DepositsStoppedSet", { stopped: true }, "DepositsStoppedSet"],
      ["DepositsStoppedSet", { stopped: false }, "DepositsStoppedSet:off"],
      ["LanePauseSet", { paused: false }, "LanePauseSet:off"],
      ["SequencerSet", { admitted: false }, "SequencerSet:off"],
      ["ItemOffer", { amount: "0", price: "0", until: "0" }, "ItemOffer:removal"],
      ["ItemOffer", { amount: "2", price: "5", until: "0" }, "ItemOffer"],
      ["OrderFilled", { side: "0", amount: "1" }, "OrderFilled"],
      ["OrderFilled", { side: "1", amount: "1" }, "OrderFilled:bid"],
      ["NodePledged", { kind: "1" }, "NodePledged:core"],
      ["TokenAllowed", { allowed: false }, "TokenAllowed:off"],
      ["ApprovalForAll", { approved: false }, "ApprovalForAll:off"],
      ["ItemOffer", { amount: "1", price: "5", asset: 0 }, "ItemOffer:priced"],
      ["ItemOffer", { amount: "1", price: "5" }, "ItemOffer"],
      ["ItemOffer", { amount: "0", price: "5", asset: 0 }, "ItemOffer:removal"],
      ["Refunded", { to: ZERO_ADDRESS }, "Refunded"],
    ] as const) {
      expect(findSentence([SENTENCES], { contract: "Any", name, args }), key)
        .to.be.a("string")
        .and.equal(SENTENCES[key]);
    }
  });
});
