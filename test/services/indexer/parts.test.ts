import { expect } from "chai";
import { ZeroHash, id, type ParamType } from "ethers";
import { ContractAbi } from "../../../protocol/contractAbi";
import type { IndexedBatch, IndexedLane } from "../../../protocol/api/indexerApi";
import { conditionsOf, type Overview } from "../../../services/indexer/api/queries/conditions";
import { csvOf } from "../../../services/indexer/api/csv";
import { readingsOf } from "../../../services/indexer/api/queries/search";
import { CONTRACTS } from "../../../services/indexer/chains/contracts";
import { decodeAnyLog } from "../../../services/indexer/chains/decodeLog";
import { t } from "../../../web/src/ui/language";

describe("Indexer: decodeAnyLog", () => {
  let count = 0;
  const sampleOf = (types: readonly ParamType[]): Record<string, unknown> =>
    Object.fromEntries(types.map((type) => [type.name, sample(type)]));
  function sample(type: ParamType): unknown {
    const word = id(`${count++}`);
    if (type.isTuple()) return sampleOf(type.components);
    if (type.isArray()) {
      return Array.from({ length: type.arrayLength < 0 ? count % 4 : type.arrayLength }, () =>
        sample(type.arrayChildren),
      );
    }
    const size = Number(/\d+/.exec(type.type)?.[0] ?? count % 33);
    if (type.type.startsWith("bytes")) return word.slice(0, 2 + 2 * size);
    if (type.type.includes("int")) {
      return `${BigInt[type.type.startsWith("u") ? "asUintN" : "asIntN"](size, BigInt(word))}`;
    }
    return { address: word.slice(0, 42), bool: count % 2 === 0, string: `é${word}` }[type.type];
  }

  it("decodes every event of every contract as ethers encodes it", () => {
    const rare = new ContractAbi(["event Rare(int8[2] a, (uint8 b, bool c)[2] d, string[2] e, bytes4 indexed f)"]);
    for (const abi of [rare, ...Object.values(CONTRACTS).map((contract) => contract.abi)]) {
      abi.dynamic.forEachEvent((event) => {
        const args = sampleOf(event.inputs);
        expect(decodeAnyLog(abi, abi.dynamic.encodeEventLog(event, Object.values(args)))).to.deep.include({
          name: event.name,
          args,
        });
      });
    }
  });

  it("decodes a string that is not valid UTF-8, and throws for a truncated log", () => {
    const abi = new ContractAbi(["event Named(string name)"]);
    const { topics, data } = abi.dynamic.encodeEventLog("Named", ["zz"]);
    expect(decodeAnyLog(abi, { topics, data: data.replace("7a7a", "ff7a") })?.args).to.deep.equal({ name: "\ufffdz" });
    expect(() => decodeAnyLog(abi, { topics, data: data.slice(0, 66) })).to.throw(RangeError);
  });
});

describe("Indexer: csvOf", () => {
  for (const text of ["x;=1+1", "x\t@SUM(1)", "x\n+1", 'x;"=1', " -1+1", "＝1+1"]) {
    it(`lets no cell start a formula in any locale with the text ${JSON.stringify(text)}`, () => {
      const cells = csvOf([{ [text]: text }]).split(/[,;\t\r\n]/);
      expect(cells.filter((cell) => /^[ "]*[=+\-@＝]/.test(cell))).to.deep.equal([]);
    });
  }

  it("quotes CSV cells, and escapes spreadsheet formulas", () => {
    expect(csvOf([{ args: { uri: "x;=1+1;" } }])).not.to.contain(";");
    expect(csvOf([{ a: "=1+1", b: { c: 'x,"y"' } }, { d: 1 }])).to.equal(`a,b.c,d\r\n'=1+1,"x,""y""",\r\n,,1\r\n`);
  });
});

describe("Indexer: conditionsOf (operational warnings)", () => {
  const now = 1_800_000_000;
  const long = now - 3_600;
  const chain = { chainId: 1, name: "one", contracts: {}, read: { block: 1, time: now, at: now } };
  const lane: IndexedLane = {
    source: 1,
    target: 2,
    sent: 5,
    delivered: 4,
    acknowledged: 4,
    fee: "0",
    waitingSince: now - 5,
    lastMinute: 0,
    hours: [],
  };
  const rollup = { time: now, challengeSeconds: 604_800, latest: 3, queuedSince: now - 5, lowBalanceSequencers: [] };
  const batch: IndexedBatch = {
    number: 3,
    hash: ZeroHash,
    status: "posted",
    posted: { block: 1, time: long, transaction: ZeroHash },
  };
  const well: Overview = {
    now,
    chains: [chain],
    lanes: [lane],
    supplies: [],
    roles: [],
    entities: { rollup, halt: { from: long, to: now } },
  };
  const cases: Record<string, Partial<Overview>> = {
    INDEXER_BEHIND: { chains: [{ ...chain, read: { ...chain.read, at: long } }] },
    CHAIN_BEHIND: { chains: [{ ...chain, read: { ...chain.read, time: long } }] },
    EPOCH_ENDING: { chains: [{ ...chain, epoch: { epoch: 1, block: 1, signers: [], validUntil: long + 86_400 } }] },
    LANE_PAUSED: {
      lanes: [
        { ...lane, pausedSince: long },
        { ...lane, source: 2, target: 1, pausedSince: long },
      ],
    },
    "LANE_LATE,LANE_FILLING": { lanes: [{ ...lane, waitingSince: long, sent: 2_000 }] },
    LAYER2_FROZEN: { entities: { rollup: { ...rollup, queuedSince: long }, frozen: long } },
    MOVES_HALTED: { entities: { rollup, halt: { from: long, to: now + 1 } } },
    "QUEUE_LATE,SEQUENCER_BALANCE_LOW": {
      entities: { rollup: { ...rollup, queuedSince: long, lowBalanceSequencers: ["0x"] }, shortSince: { "0x": long } },
    },
    BATCHES_BEHIND: { nextBatch: batch },
    CERTIFICATE_LATE: { latestBatch: batch },
    "SIGNERS_FEW,REWARDS_ENDING": {
      entities: {
        validators: { time: now, validators: [], spreads: [] },
        rewards: { a: long + 14 * 86_400, b: 2 * now },
        shortSince: { signers: long },
      },
    },
  };

  it("reports no warning if the network is healthy", () => expect(conditionsOf(well)).to.deep.equal([]));

  for (const [codes, change] of Object.entries(cases)) {
    it(`reports ${codes.replace(",", " and ")} with the time at which the problem began`, () => {
      const found = conditionsOf({ ...well, ...change });
      expect(found.map(({ code }) => code).join()).to.equal(codes);
      expect(found.map(({ since }) => since)).to.deep.equal(found.map(() => long));
      for (const { what, template = "", values = {} } of found) {
        expect(template.match(/(?<=\{)\w+/g) ?? []).to.have.members(Object.keys(values));
        expect(t(template, values)).to.equal(what);
      }
    });
  }
});

describe("Indexer: readingsOf (search texts)", () => {
  const hash = id("a transaction");

  it("reads a hash or an address that lacks 0x, or has spaces or capitals", () => {
    for (const wanted of [hash, hash.slice(0, 42), ZeroHash]) {
      const digits = wanted.slice(2);
      for (const typed of [digits, digits.toUpperCase(), wanted.toUpperCase(), digits.replace(/.{8}/g, "$& ")]) {
        expect(readingsOf(typed), typed).to.include(wanted);
      }
    }
  });

  it("still reads hexadecimal digits as a number or a name, and a short number as nothing else", () => {
    expect(readingsOf("1".repeat(64))).to.include("1".repeat(64));
    expect(readingsOf("decade")).to.deep.equal(["decade", "0xdecade"]);
    expect(readingsOf("123456")).to.deep.equal(["123456"]);
    expect(readingsOf("batch 7")).to.deep.equal(["batch 7"]);
  });
});
