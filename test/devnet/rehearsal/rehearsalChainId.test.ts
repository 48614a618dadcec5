import { expect } from "chai";
import { parseRehearsalChainId } from "../../../devnet/rehearsal/rehearsalChainId";

describe("parseRehearsalChainId", () => {
  it("accepts the IDs of testnets, and those next to the local range", () => {
    for (const chainId of [97, 5_611, 31_336, 31_400]) expect(parseRehearsalChainId(`${chainId}`)).to.equal(chainId);
  });

  it("rejects the IDs of local chains, on which tasks expect the node to sign", () => {
    for (const value of ["1337", "31337", "31339", "31399"]) {
      expect(() => parseRehearsalChainId(value), value).to.throw("local chains");
    }
  });

  it("rejects the ID of BSC's mainnet, where the rehearsal's transactions would be valid", () => {
    for (const value of ["56", "056", " 56"]) expect(() => parseRehearsalChainId(value), value).to.throw("mainnet");
  });

  it("rejects anything but a positive decimal integer", () => {
    for (const value of ["0", "-97", "0x38", "5.6e1", ""]) {
      expect(() => parseRehearsalChainId(value), value).to.throw("positive integer");
    }
  });
});
