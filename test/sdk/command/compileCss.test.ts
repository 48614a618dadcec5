import { expect } from "chai";
import { compileCss } from "../../../sdk/command/compileCss";

describe("compileCss", () => {
  it("flattens nested rules, and replaces light-dark() in properties and variables", () => {
    const css = compileCss("a { --ink: light-dark(red, tan); & b { color: light-dark(var(--a), var(--b)) } }");
    expect(css).to.include("a b{").and.not.include("light-dark(");
  });

  it("defines the light scheme's variables after any imports, if the style sheet sets no color scheme", () => {
    const css = compileCss('@import "data:text/css;charset=utf-8,"; a { color: light-dark(red, tan) }');
    expect(css).to.match(/^@import[^{]*@layer\{:root\{--lightningcss-light:initial/);
  });

  it("keeps a string from closing the style element", () => {
    expect(compileCss('a::after { content: "<\\/STYLE>" }')).not.to.match(/<\/style/i);
  });

  it("skips an invalid rule, as a browser does", () => {
    expect(compileCss("a..b { color: tan } i { color: red }")).to.equal("i{color:red}");
  });
});
