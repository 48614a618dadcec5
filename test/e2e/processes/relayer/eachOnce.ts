import { expect } from "chai";
import type { LocalNetwork } from "../../../../devnet/network";
import type { LinkedToken } from "../../../../devnet/tokens";

/** Expects that every exchange of a token has arrived exactly once and in order, both ways, and nothing else has. */
export async function expectEachOnce({ home, remote }: LocalNetwork, token: LinkedToken): Promise<void> {
  for (const [from, to, { name, deployment }] of [
    [token.home, token.remote, remote],
    [token.remote, token.home, home],
  ] as const) {
    const sent = (await from.queryFilter(from.filters.Exchanged())).map(({ args }) => args.sendId);
    const received = (await to.queryFilter(to.filters.ExchangeReceived())).map(({ args }) => args.receiveId);
    expect(received, name).to.deep.equal(sent);

    const batches = await deployment.gateway.queryFilter(deployment.gateway.filters.BatchDelivered());
    const delivered = batches.flatMap(({ args: { first, last } }) =>
      Array.from({ length: Number(last - first) + 1 }, (_, index) => Number(first) + index),
    );
    expect(delivered, name).to.deep.equal(sent.map((_, index) => index + 1));
  }
}
