import { expect } from "chai";
import { splitList } from "../../../web/src/ui/splitList";

describe("Web app: splitList", () => {
  it("splits at every usual separator, and drops entries that are invisible", () => {
    expect(splitList("a, b;c，d；e、f\r\n\u200b\n\tg\n")).to.deep.equal([..."abcdefg"]);
  });
});
