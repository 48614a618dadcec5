import { expect } from "chai";
import { clientIp } from "../../../runtime/http/clientIp";

describe('clientIp: one rate limit key per IPv4 address, and eight ("parts") per IPv6 /48', () => {
  for (const [address, client] of [
    ["203.0.113.7", "203.0.113.7"],
    ["::ffff:203.0.113.7", "203.0.113.7"],
    ["2001:db8:1:2ff:3:4:5:6", "2001:db8:1::/48 part 2"],
    ["2001:DB8:0001:200::", "2001:db8:1::/48 part 2"],
    ["2001:db8::5:6", "2001:db8:0::/48 part 0"],
    ["2001:db8::b00:4:5:6:7", "2001:db8:0::/48 part 3"],
    ["64:ff9b::192.0.2.33", "64:ff9b:0::/48 part 0"],
    ["fe80::1%eth0", "fe80:0:0::/48 part 0"],
    ["::1", "0:0:0::/48 part 0"],
    ["unknown", "unknown"],
  ] as const) {
    it(`maps the address "${address}" to the rate limit key "${client}"`, () => {
      expect(clientIp(address)).to.equal(client);
    });
  }

  it("counts an IPv6 /56 as one client, and a whole /48 as eight", () => {
    const clients = (count: number, step: number): number =>
      new Set(Array.from({ length: count }, (_, i) => clientIp(`2001:db8:1:${(i * step).toString(16)}::1`))).size;
    expect([clients(256, 1), clients(8, 256), clients(4_096, 15)]).to.deep.equal([1, 8, 8]);
  });
});
