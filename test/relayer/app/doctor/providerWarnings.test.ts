import { expect } from "chai";
import { providerWarnings } from "../../../../relayer/app/doctor/providerWarnings";
import { endpointOf, majorityOf, type GivenEndpoint } from "../../../../runtime/config/endpointRules";

const ONE = "https://one.test/a";
const TWO = "https://two.test";
const THREE = "https://three.test";

function warns(chainId: bigint, ...given: readonly GivenEndpoint[]): boolean {
  const endpoints = given.map(endpointOf);
  const votes = chainId === 56n ? { votes: { trustedBlock: "0x", epochLength: 1_000 } } : {};
  return providerWarnings([{ name: "chain", chainId, endpoints, quorum: majorityOf(endpoints), ...votes }]).length > 0;
}

describe("providerWarnings: too few independent RPC providers", () => {
  it("warns if all of a chain's RPC URLs belong to one provider", () => {
    const named = [ONE, TWO].map((url) => ({ url, operator: "one", own: false }));
    expect([warns(56n, ONE), warns(56n, ONE, "https://one.test/b"), warns(56n, ...named)]).not.to.include(false);
  });

  it("warns about a chain with exactly two RPC providers, unless it is BSC, whose finality votes the relayer verifies", () => {
    expect([warns(56n, ONE, TWO), warns(1n, ONE, TWO), warns(1n, ONE, TWO, THREE)]).to.deep.equal([false, true, false]);
  });

  it("does not warn for a local chain", () => expect(warns(31_337n, ONE)).to.equal(false));
});
