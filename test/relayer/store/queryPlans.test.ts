import { expect } from "chai";
import { id } from "ethers";
import { CompiledQuery, SqliteQueryCompiler } from "kysely";
import { Repositories, Store } from "../../../relayer/store/store";
import { LANE, headerAt, testSigner } from "../../support/store/storeSamples";

const { address } = testSigner("one");
const ACCOUNT = { chainId: 1n, sender: address };

/** A step of a plan that reads all rows of a lane or an account, or all earlier ones. */
const WHOLE_HISTORY = /\((lane=\?|chain_id=\? AND sender=\?)( AND \w+<\?)?\)/;
/** This index is read from its end. */
const SHORT = /headers_verified/;

describe("Relayer Store: query plans", () => {
  let store: Store;
  before(async () => {
    store = await Store.open({ sqlite: ":memory:" });
  });
  after(() => store.close());

  /** Returns the steps of SQLite's plans for all statements of `read`. */
  async function plansOf(read: (repositories: Repositories) => Promise<unknown>): Promise<readonly string[]> {
    const { db } = store.engine;
    const queries: CompiledQuery[] = [];
    const recording = db.withPlugin({
      transformQuery: ({ node, queryId }) => {
        queries.push(new SqliteQueryCompiler().compileQuery(node, queryId));
        return node;
      },
      transformResult: async ({ result }) => result,
    });
    await read(new Repositories(recording, "sqlite", () => undefined));
    const plans = queries.map(({ sql, parameters }) =>
      db.executeQuery<{ detail: string }>(CompiledQuery.raw(`explain query plan ${sql}`, [...parameters])),
    );
    return (await Promise.all(plans)).flatMap(({ rows }) => rows.map(({ detail }) => detail));
  }

  it("does not scan the whole history of a lane or an account in its frequent queries", async () => {
    const steps = await plansOf(async ({ attestations, blocks, transactions }) => {
      await attestations.contradicting(LANE, address, headerAt(8n, 2n, id("acc")));
      await blocks.lastPassed(LANE, 1n, 1n);
      await blocks.results(LANE, 1n, 2n);
      await transactions.waiting(ACCOUNT);
      await transactions.open(ACCOUNT);
      await transactions.findByNonce(ACCOUNT, 1n);
    });
    expect(steps).not.to.be.empty;
    expect(steps.filter((step) => WHOLE_HISTORY.test(step) && !SHORT.test(step))).to.deep.equal([]);
  });

  it("reads only unverified lane headers when searching for misbehavior", async () => {
    const steps = await plansOf(({ unverifiedHeaders }) => unverifiedHeaders.signatures(LANE, 0, 1));
    expect(steps.join()).to.contain("headers_unverified");
    expect(steps.filter((step) => WHOLE_HISTORY.test(step) && !step.includes("headers_unverified"))).to.deep.equal([]);
  });

  it("uses an index to read only the signatures of the signer that a client requests", async () => {
    const steps = await plansOf(({ attestations }) => attestations.bySigner(LANE, address, 0n, 1));
    expect(steps.join()).to.contain("(lane=? AND signer=? AND source_block>?)");
  });
});
