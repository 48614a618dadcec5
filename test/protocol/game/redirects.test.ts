import { expect } from "chai";
import { canCombine, isRedirectUri, isRegisteredRedirect, recipientOf } from "../../../protocol/game/redirects";

const REGISTERED = [
  "https://game.example/back",
  "http://localhost:5173/back",
  "http://127.0.0.1/back",
  "http://[::1]:80/back",
  "com.example.game:/back",
];

describe("Sign-in redirect URIs of a game [IDENTITY-3]", () => {
  it("allows HTTPS, loopback and reverse-domain schemes, and rejects script, file and non-loopback HTTP URIs", () => {
    expect(REGISTERED.filter(isRedirectUri)).to.deep.equal(REGISTERED);
    const others = [
      "javascript:/a/",
      "data:/a.b",
      "file:///a",
      "ms-msdt:/id",
      "game:/back",
      "com.example.game:/a?b",
      "http://game.example/",
      "http://127.0.0.1.evil.example/",
      "https://game.example/#a",
      "https://[/",
      "",
    ];
    expect(others.filter(isRedirectUri)).to.deep.equal([]);
  });

  it("requires an exact match with a registered URI, except for the port of a loopback IP address", () => {
    const accepted = [...REGISTERED, "http://127.0.0.1:50123/back", "http://[::1]:50123/back"];
    const rejected = [
      "https://game.example:8443/back",
      "http://localhost:5174/back",
      "com.example.other:/back",
      "http://127.0.0.1:1@evil.example/back",
      "http://127.0.0.1:1.evil.example/back",
      "http://127.0.0.2/back",
      "http://127.0.0.1:1/back/more",
      "http://127.0.0.1:1/back?a",
      "http://127.0.0.1:65536/back",
    ];
    expect([...accepted, ...rejected].filter((uri) => isRegisteredRedirect(REGISTERED, uri))).to.deep.equal(accepted);
  });

  it("rejects a list that mixes a private-use scheme with HTTPS on a loopback host", () => {
    const lists = [REGISTERED, ["https://localhost:5173/"], [...REGISTERED, "https://localhost:5173/"]];
    expect(lists.map(canCombine)).to.deep.equal([true, true, false]);
  });

  it("displays a URI as its origin, or as its scheme if that is a private-use scheme", () => {
    expect(recipientOf("http://127.0.0.1:50123/back")).to.equal("http://127.0.0.1:50123");
    expect(recipientOf("com.example.game:/back")).to.equal("com.example.game");
  });
});
