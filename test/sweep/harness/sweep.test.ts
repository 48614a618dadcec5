import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { ethers } from "hardhat";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { withDeploymentLock } from "../../../deploy/deploymentFile/deploymentLock";
import { accountOf } from "../../support/localAccounts";
import { runtimeOf } from "./runtimeOf";
import type { Job } from "./scenario";
import { sweep, type Fault } from "./sweep";

const PAYER = accountOf(15).address;
const PAYEE = accountOf(16).address;

/** A payer on the chain of one run. */
class Payer {
  constructor(
    private readonly runtime: HardhatRuntimeEnvironment,
    private readonly firstNonce: number,
    readonly folder: string,
  ) {}

  /** Returns the number of payments since the scenario began. */
  async count(block: "latest" | "pending"): Promise<number> {
    return (await this.runtime.ethers.provider.getTransactionCount(PAYER, block)) - this.firstNonce;
  }

  /** Pays, and waits until the payment is mined. */
  async pay(wei: number): Promise<void> {
    const { provider } = this.runtime.ethers;
    const hash = (await provider.send("eth_sendTransaction", [
      { from: PAYER, to: PAYEE, value: `0x${wei}` },
    ])) as string;
    for (let polls = 0; polls < 10 && (await provider.getTransactionReceipt(hash)) === null; polls++) {
      await delay(1_000);
    }
  }

  /** Makes the payments that are neither mined nor pending yet. */
  async payOnce(...amounts: number[]): Promise<void> {
    for (const wei of amounts.slice(await this.count("pending"))) await this.pay(wei);
  }
}

async function sweepOf(command: (payer: Payer) => Promise<void>): ReturnType<typeof sweep> {
  return sweep({
    command: "pay",
    async prepare(folder) {
      const firstNonce = await ethers.provider.getTransactionCount(PAYER);
      return { run: (program) => command(new Payer(runtimeOf(program), firstNonce, folder)) };
    },
  });
}

const pointsWith = (faults: readonly Fault[], wanted: Fault["kind"]): string[] =>
  faults.filter(({ kind }) => kind === wanted).map(({ point }) => point);

describe("The interruption sweep", () => {
  it("finds no fault in a correct command, and tries a read at two points and a broadcast at eight", async () => {
    expect(await sweepOf((payer) => payer.payOnce(1, 2))).to.deep.equal({
      points: 3 * 2 + 2 * 8,
      trials: 20,
      faults: [],
    });
  });

  it("finds a double payment after a stop and after an error", async () => {
    const { faults } = await sweepOf((payer) => payer.pay(1));
    expect(pointsWith(faults, "extra step")).to.include.members([
      "stop after eth_sendTransaction #1",
      "error after eth_sendTransaction #1",
      "stop before eth_getTransactionReceipt #1",
    ]);
  });

  it("finds a double payment that happens only while the first one is pending", async () => {
    const { faults } = await sweepOf(async (payer) => {
      if ((await payer.count("latest")) === 0) await payer.pay(1);
    });
    expect(pointsWith(faults, "extra step")).to.have.members([
      "stop after eth_sendTransaction #1, with the transaction pending",
      "error after eth_sendTransaction #1, with the transaction pending",
      "stop at the request after eth_sendTransaction #1, with the transaction pending",
    ]);
  });

  it("finds a lost step if a command takes its first payment for the whole job", async () => {
    const { faults } = await sweepOf(async (payer) => {
      if ((await payer.count("pending")) === 0) await payer.payOnce(1, 2);
    });
    expect(pointsWith(faults, "lost step")).to.include("stop before eth_sendTransaction #2");
  });

  it("finds a lost step if a command trusts a transaction that was dropped, and runs no `finally` after a stop", async () => {
    const { faults } = await sweepOf(async (payer) => {
      const marker = join(payer.folder, "started");
      if (existsSync(marker)) return rmSync(marker);
      writeFileSync(marker, "");
      try {
        await payer.pay(1);
      } finally {
        rmSync(marker);
      }
    });
    expect(pointsWith(faults, "lost step")).to.have.members([
      "stop before eth_sendTransaction #1",
      "stop at the request after eth_sendTransaction #1, with the transaction dropped",
    ]);
  });

  it("finds a rerun that fails", async () => {
    const { faults } = await sweepOf(async (payer) => {
      if ((await payer.count("pending")) > 0) throw new Error("already paid");
      await payer.pay(1);
    });
    expect(pointsWith(faults, "failed rerun")).to.include("stop after eth_sendTransaction #1");
  });

  it("frees the lock of a command that it has stopped", async () => {
    const { faults } = await sweepOf((payer) => withDeploymentLock(join(payer.folder, "file"), () => payer.payOnce(1)));
    expect(faults).to.deep.equal([]);
  });

  it("finds a file that is missing and a record that is left", async () => {
    const { faults } = await sweepOf(async (payer) => {
      if ((await payer.count("pending")) > 0) return;
      const record = join(process.env.XDG_STATE_HOME ?? "", "record");
      writeFileSync(record, "");
      await payer.pay(1);
      writeFileSync(join(payer.folder, "receipt"), "");
      rmSync(record);
    });
    expect(pointsWith(faults, "different file")).to.include("stop after eth_sendTransaction #1");
    expect(pointsWith(faults, "record left")).to.include("stop after eth_sendTransaction #1");
  });

  it("finds an HTTP request that a server has acted on twice", async () => {
    const orders: string[] = [];
    const server = createServer((_request, response) => {
      orders.push("order");
      response.end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const job: Job = {
      async run() {
        const { port } = server.address() as AddressInfo;
        const { ok } = await fetch(`http://127.0.0.1:${port}/orders`, { method: "POST" });
        if (!ok) throw new Error("unavailable");
      },
      reset: async () => void orders.splice(0),
      effects: async () => [...orders],
      close: () => server[Symbol.asyncDispose](),
    };
    const { faults } = await sweep({ command: "order", prepare: async () => job });
    expect(pointsWith(faults, "extra step")).to.have.members([
      "stop after POST /orders #1",
      "error after POST /orders #1",
    ]);
  });
});
