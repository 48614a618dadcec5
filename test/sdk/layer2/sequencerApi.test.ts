import { expect } from "chai";
import { SdkError } from "../../../sdk/errors";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { Fetch } from "../../../sdk/transport/fetch";

describe("SequencerApi", () => {
  it("passes on what a proxy before the sequencer says", async () => {
    const limited: Fetch = async () => ({ ok: false, status: 429, text: async () => "Too many requests from you" });
    const error = await new SequencerApi("https://layer2.example", limited).info().catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(SdkError).with.property("code", "SEQUENCER_REFUSED");
    expect((error as SdkError).context).to.deep.equal({
      path: "/rollup",
      status: 429,
      message: "Too many requests from you",
    });
  });
});
