import { expect } from "chai";
import { TOTAL_CALLS_PER_SECOND as FULL } from "../../../runtime/chain/endpoints/visitorRpc";
import { endpointOf, majorityOf, type GivenEndpoint } from "../../../runtime/config/endpointRules";
import {
  SHARED_CALLS_PER_SECOND as SMALL,
  visitorProviders,
} from "../../../services/supervisor/config/visitorProviders";

type Chain = Parameters<typeof visitorProviders>[0][number];

const ONE = "https://bsc.one.net/key";
const TWO = "https://bsc.two.net/key";
const THREE = "https://bsc.three.net/key";

function chainOf(urls: readonly GivenEndpoint[], change: Partial<Chain> = {}): Chain {
  const endpoints = urls.map(endpointOf);
  return { chainId: 204n, endpoints, quorum: majorityOf(endpoints), votes: undefined, ...change };
}

const bsc = (urls: readonly GivenEndpoint[], visitorRpcUrl?: string): Chain =>
  chainOf(urls, { chainId: 56n, votes: {} as Chain["votes"], visitorRpcUrl });

const chosen = (chains: readonly Chain[], rate?: number) =>
  visitorProviders(chains, rate).flatMap(({ url, totalCallsPerSecond }) => [url, totalCallsPerSecond]);

describe("Site configuration: the visitors' RPC provider [WEB-4]", () => {
  it("is the last provider, at the full rate, if the sequencer can do without it", () => {
    expect(chosen([bsc([ONE, TWO])])).to.deep.equal([TWO, FULL]);
    expect(chosen([bsc([ONE, TWO, THREE])], 500)).to.deep.equal([THREE, 500]);
    expect(chosen([chainOf([ONE, TWO, THREE])])).to.deep.equal([THREE, FULL]);
  });

  it("has the small rate with a single provider, whatever the setting says", () => {
    expect(chosen([bsc([ONE])])).to.deep.equal([ONE, SMALL]);
    expect(chosen([bsc([ONE])], 5_000)).to.deep.equal([ONE, SMALL]);
  });

  it("has the small rate if the quorum needs every provider", () => {
    expect(chosen([chainOf([ONE, TWO])])).to.deep.equal([TWO, SMALL]);
  });

  it("counts other keys, subdomains and domains of one provider as the same provider", () => {
    for (const url of ["https://bsc.one.net/other", "https://eu.one.net:8443/key"]) {
      expect(chosen([bsc([ONE, url])])).to.deep.equal([url, SMALL]);
    }
    const named = [ONE, TWO].map((url) => ({ url, operator: "one", own: false }));
    expect(chosen([bsc(named)])).to.deep.equal([TWO, SMALL]);
  });

  it("is visitorRpcUrl, but has the small rate if that belongs to the only provider", () => {
    expect(chosen([bsc([ONE], TWO)])).to.deep.equal([TWO, FULL]);
    expect(chosen([bsc([ONE, TWO], ONE)])).to.deep.equal([ONE, FULL]);
    expect(chosen([bsc([ONE], ONE)])).to.deep.equal([ONE, SMALL]);
    expect(chosen([bsc(["http://127.0.0.1:1"], "http://localhost:1/")])).to.deep.equal(["http://localhost:1/", SMALL]);
  });

  it("is never, on another chain, the provider that is left for the sequencer", () => {
    const one = "https://op.one.net";
    const two = "https://op.two.net";
    const remote = chainOf(["https://op.three.net", two, one]);
    expect(chosen([bsc([ONE, TWO]), remote])).to.deep.equal([TWO, FULL, two, FULL]);
    expect(chosen([bsc([ONE, TWO]), { ...remote, visitorRpcUrl: one }])).to.deep.equal([TWO, FULL, one, SMALL]);
  });

  it("has any rate that is set on a local chain", () => {
    const local = chainOf(["http://127.0.0.1:1"], { chainId: 31_337n });
    expect([chosen([local])[1], chosen([local], 5_000)[1]]).to.deep.equal([SMALL, 5_000]);
  });
});
