import { expect } from "chai";
import { pushContact } from "../../../services/push/pushContact";

describe("pushContact", () => {
  it("returns the HTTPS URL of a public domain", () => {
    for (const origin of ["https://play.example.org", "http://play.example.org:8080"]) {
      expect(pushContact(origin)).to.equal("https://play.example.org");
    }
  });

  it("returns a public placeholder if the site has no public domain", () => {
    const hosts = ["localhost:8443", "site.invalid", "box.local", "site.test", "192.168.1.2", "[::1]"];
    for (const origin of [undefined, ...hosts.map((host) => `https://${host}`)]) {
      expect(pushContact(origin), origin).to.equal("https://example.com");
    }
  });
});
