import { readdirSync } from "node:fs";
import { PassThrough } from "node:stream";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther } from "ethers";
import type { ForwardedResponse } from "../../../relayer/layer2/sequencer/api/router";
import { SequencerApi, type Receipt } from "../../../sdk/layer2/sequencerApi";
import type { Table } from "../../../tasks/game/play";
import type { L2Table } from "../../../tasks/layer2/play";
import { temporaryFolder } from "../../support/temporaryFolder";
import { errorMessageOf, run, type TasksFixture } from "../support";
import { RestartableSequencer } from "./restartableSequencer";
import { ALICE, BOB, CAROL, TIC_TAC_TOE, stockedLayer2 } from "./stockedLayer2";

const PAYMENT = { amount: "0.5", to: BOB };
const GAME = { game: TIC_TAC_TOE, stake: "0.5" };

describe("A task that is run again after it did not finish", () => {
  const { XDG_STATE_HOME: stateFolder } = process.env;
  let fixture: TasksFixture;
  let sequencer: RestartableSequencer;
  let api: SequencerApi;
  let folder: string;

  beforeEach(async () => {
    fixture = await loadFixture(stockedLayer2);
    sequencer = await RestartableSequencer.start(fixture.deployment.rollup!);
    api = new SequencerApi(sequencer.url, fetch);
    folder = temporaryFolder("records-");
    process.env.XDG_STATE_HOME = folder;
  });
  afterEach(async () => {
    if (stateFolder === undefined) delete process.env.XDG_STATE_HOME;
    else process.env.XDG_STATE_HOME = stateFolder;
    await sequencer.stop();
  });

  const ask = <Result>(task: string, args: object): Promise<Result> =>
    run<Result>(fixture.file, task, { from: ALICE, sequencer: sequencer.url, ...args });
  const account = async () => (await api.accountsOf(ALICE))[0]!;
  const spent = async (): Promise<bigint> => parseEther("2") - (await account()).balances[0]!.amount;
  const records = (): string[] =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".json"));

  /** Replaces the response to the next submission. Returns the bodies of that submission and of all later ones. */
  function answerOnce(response: ForwardedResponse, isExecuted: boolean): readonly unknown[] {
    const bodies: unknown[] = [];
    sequencer.intercept = async ({ method, body = [] }, pass) => {
      if (method !== "POST" || bodies.push(Buffer.from(body).toString("hex")) > 1) return pass();
      if (isExecuted) await pass();
      return response;
    };
    return bodies;
  }

  /** Runs a task whose submission fails in a way that leaves its outcome unknown. */
  async function interrupt(task: string, args: object, isExecuted: boolean): Promise<readonly unknown[]> {
    const bodies = answerOnce({ status: 500, body: "Internal Server Error" }, isExecuted);
    await errorMessageOf(ask(task, args));
    expect(records()).to.have.length(1);
    return bodies;
  }

  describe("on layer 2", () => {
    it("resends the recorded bytes, and pays again once it has completed", async () => {
      const grant = { key: CAROL, budget: "1" };
      const bodies = await interrupt("layer2:grant-key", grant, false);
      await time.increase(60);
      await ask("layer2:grant-key", grant);
      expect(bodies).to.deep.equal([bodies[0], bodies[0]]);
      await ask("layer2:grant-key", grant);
      expect((await account()).nonce).to.equal(2n);
    });

    it("pays again only with --nonce if the sequencer has forgotten the receipt", async () => {
      await interrupt("layer2:transfer", PAYMENT, true);
      sequencer.forgetReceipts();
      expect(await errorMessageOf(ask("layer2:transfer", PAYMENT))).to.contain("--nonce 1");
      await errorMessageOf(ask("layer2:transfer", { ...PAYMENT, nonce: 0 }));
      expect(await spent()).to.equal(parseEther("0.5"));
      await ask("layer2:transfer", { ...PAYMENT, nonce: 1 });
      expect(await spent()).to.equal(parseEther("1"));
    });

    it("signs afresh if another command has used the nonce of a payment that was never executed", async () => {
      await interrupt("layer2:transfer", PAYMENT, false);
      await ask("layer2:transfer", { ...PAYMENT, amount: "0.25" });
      await ask("layer2:transfer", PAYMENT);
      expect(await spent()).to.equal(parseEther("0.75"));
    });

    it("does not pay again if another command has followed a payment that was executed", async () => {
      await interrupt("layer2:transfer", PAYMENT, true);
      await ask("layer2:transfer", { ...PAYMENT, amount: "0.25" });
      expect((await ask<Receipt>("layer2:transfer", PAYMENT)).nonce).to.equal(0n);
      expect(await spent()).to.equal(parseEther("0.75"));
    });

    it("signs an expired transaction afresh with the same nonce", async () => {
      const grant = { key: CAROL, seconds: "600" };
      await interrupt("layer2:grant-key", grant, false);
      // The expiry counts from the next block, and the transaction is still valid in its last second.
      const later = await time.increase(660);
      await ask("layer2:grant-key", grant);
      const { nonce, keys } = await account();
      expect(nonce).to.equal(1n);
      expect(keys[0]?.expiry).to.be.greaterThan(later);
    });

    it("leaves no record if the sequencer rejects the only copy", async () => {
      answerOnce({ status: 429, body: JSON.stringify({ error: "RATE_LIMITED", message: "Wait" }) }, false);
      expect(await errorMessageOf(ask("layer2:transfer", PAYMENT))).to.contain("RATE_LIMITED");
      await ask("layer2:grant-key", { key: CAROL });
      const overBudget = { ...GAME, from: CAROL, account: `${(await account()).index}` };
      expect(await errorMessageOf(ask("layer2:play", overBudget))).to.contain("OVER_BUDGET");
      expect(records()).to.deep.equal([]);
    });

    it("leaves no record if the sequencer rejects a later copy whose nonce is unused", async () => {
      const { session } = await ask<L2Table>("layer2:play", { ...GAME, from: BOB });
      const join = { session: `${session}`, stake: GAME.stake };
      await interrupt("layer2:play", join, false);
      await ask("layer2:play", { session: `${session}`, leave: true, from: BOB });
      await errorMessageOf(ask("layer2:play", join));
      expect(records()).to.deep.equal([]);
      expect(await spent()).to.equal(0n);
    });

    it("reports that the session has ended instead of paying a second wager", async () => {
      await interrupt("layer2:play", GAME, true);
      const [session] = await api.sessionsOf((await account()).index);
      await ask("layer2:play", { session: `${session}`, leave: true });
      expect(await ask("layer2:play", GAME)).to.include({ session, isOver: true });
      expect(await spent()).to.equal(0n);
      expect(await ask("layer2:play", GAME)).to.include({ phase: "waiting" });
    });
  });

  for (const task of ["game:play", "layer2:play"]) {
    describe(`${task} in a terminal`, () => {
      const idOf = (table: Table | L2Table): string => `${"sessionId" in table ? table.sessionId : table.session}`;

      /** Plays with these answers to the prompts. The terminal closes at the first prompt or wait that is left. */
      async function type(answers: string[]): Promise<Table | L2Table> {
        const input = Object.assign(new PassThrough(), { isTTY: true });
        const output = new PassThrough().on("data", (text: Buffer) => {
          if (!String(text).includes("q quits")) return;
          const answer = answers.shift();
          setImmediate(() => (answer === undefined ? input.end() : input.write(`${answer}\n`)));
        });
        const { stdin, stdout } = Object.getOwnPropertyDescriptors(process);
        const { log } = console;
        Object.defineProperties(process, { stdin: { value: input }, stdout: { value: output } });
        console.log = (line: string) => void (line.includes("waiting for the other players") && input.end());
        try {
          return await ask(task, { ...GAME, quiet: false });
        } finally {
          console.log = log;
          Object.defineProperties(process, { stdin, stdout });
        }
      }

      /** Opens a session, closes the terminal, and returns the session that the error names. */
      async function openAndClose(): Promise<string> {
        return /--session (\d+)/.exec(await errorMessageOf(type([])))![1]!;
      }

      it("goes on with the same session after the terminal has closed, and opens a new one after q", async () => {
        const session = await openAndClose();
        const asBob = { session, from: BOB, stake: GAME.stake };
        await ask(task, asBob);
        await errorMessageOf(type(["1"]));
        await ask(task, { ...asBob, move: "4" });
        const table = await type(["q"]);
        expect([idOf(table), table.turn]).to.deep.equal([session, 0]);
        expect(records()).to.deep.equal([]);
        expect(await openAndClose()).not.to.equal(session);
      });

      it("forgets the interrupted command once the player has left its session", async () => {
        const session = await openAndClose();
        await ask(task, { session, show: true });
        expect(records()).to.have.length(1);
        await ask(task, { session, leave: true });
        expect(records()).to.deep.equal([]);
      });
    });
  }
});
