import { expect } from "chai";
import { delaysOf, figuresOf, kindsPerMessage } from "../../../../tools/bench/peers/figures";
import { observation, requests, transaction } from "./observation";

describe("the peers benchmark's figures", () => {
  it("are means of one process in a minute", () => {
    const observed = observation({ seconds: 120, requests: requests("logs", 300), cpuSeconds: 2, writtenBytes: 4_096 });
    const expected = { requestsPerMinute: 75, cpuMsPerMinute: 500, writtenKilobytesPerMinute: 1 };
    expect(figuresOf(observed)).to.include(expected);
  });

  it("divide each step's gas, with that of reverted duplicates, by the messages that took this step", () => {
    const sent = [40, 50, 60].map((gas) => ({ gas, remoteBlock: 0 }));
    const transactions = [
      transaction({ messages: 3, gas: 600 }),
      transaction({ messages: 0, gas: 300, isReverted: true }),
      transaction({ step: "acknowledgment", messages: 2, gas: 500 }),
      transaction({ step: "other", messages: 0, gas: 9_000 }),
    ];
    const { gas } = figuresOf(observation({ sent, transactions }));
    expect(gas).to.deep.equal({ sending: 50, delivery: 300, acknowledgment: 250 });
  });

  it("subtract from a message's requests those that an idle process makes in the same time", () => {
    const idle = observation({ seconds: 120, requests: [...requests("logs", 40), ...requests("proof", 8)] });
    const busy = observation({ requests: requests("logs", 60), transactions: [transaction({ messages: 2 })] });
    expect(Object.fromEntries(kindsPerMessage(busy, idle))).to.deep.equal({ logs: 10, proof: -1 });
    expect(Object.fromEntries(kindsPerMessage(busy))).to.deep.equal({ logs: 15 });
  });

  it("match messages with their deliveries in order, and leave out those that are still on their way", () => {
    const sent = [10, 12, 20, 30].map((remoteBlock) => ({ gas: 0, remoteBlock }));
    const transactions = [
      transaction({ block: 17, messages: 2 }),
      transaction({ block: 18, messages: 0, isReverted: true }),
      transaction({ block: 99, step: "acknowledgment" }),
      transaction({ block: 26 }),
    ];
    expect(delaysOf(sent, transactions)).to.deep.equal([7, 5, 6]);
  });
});
