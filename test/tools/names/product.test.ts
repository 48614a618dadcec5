import { expect } from "chai";
import { readKinds } from "../../../tools/names/product";

describe("readKinds", () => {
  it("names the kind whose reader finds nothing", () => {
    expect(() => readKinds({ tasks: () => [{ text: "send" }], alerts: () => [] })).to.throw("alerts");
  });

  it("names the kind whose reader fails, and keeps the cause", () => {
    const cause = new Error("no such file");
    const alerts = (): never => {
      throw cause;
    };
    expect(() => readKinds({ alerts }))
      .to.throw("alerts")
      .with.property("cause", cause);
  });
});
