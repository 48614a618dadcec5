import { expect } from "chai";
import { CONTRACT_ERRORS } from "../../protocol/allContractErrors";
import { explainRevert } from "../../web/src/chain/explain";
import { Reverted } from "../../web/src/chain/reverted";
import { setLanguage } from "../../web/src/ui/language";

describe("The web app's explanation of a revert", () => {
  const [means = "", remedy = "", operatorHint = ""] = CONTRACT_ERRORS.EnforcedPause ?? [];
  afterEach(() => setLanguage("en-GB", {}));

  it("has the catalogue's meaning and remedy, without the hint for operators", () => {
    const text = explainRevert(new Reverted("EnforcedPause"), CONTRACT_ERRORS).toLowerCase();
    expect(text).to.contain(means).and.contain(remedy).and.not.contain(operatorHint);
  });

  it("is translated clause by clause", () => {
    setLanguage("zh-Hans", { [means]: "已暂停", [remedy]: "请重试", "{means}. {remedy}.": "{means}。{remedy}。" });
    expect(explainRevert(new Reverted("EnforcedPause"), CONTRACT_ERRORS)).to.equal("已暂停。请重试。");
  });

  it("names an error that the catalogue does not explain", () => {
    expect(explainRevert(new Reverted("StringTooLong"), CONTRACT_ERRORS)).to.contain("StringTooLong");
  });
});
