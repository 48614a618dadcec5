import { expect } from "chai";
import { N, getAddress, hexlify, toBeHex } from "ethers";
import * as fc from "fast-check";
import { parseAddress } from "../../../protocol/input/address";
import { parseBoolean } from "../../../protocol/input/boolean";
import { parseDuration } from "../../../protocol/input/duration";
import { parsePrivateKey } from "../../../protocol/input/privateKey";
import { parseTime } from "../../../protocol/input/time";
import { SEEDED, expectRefusals } from "./refusal";

const ADDRESS = getAddress(`0x${"ab12".repeat(10)}`);

describe("parseAddress", () => {
  it("reads back an address in any consistent letter case, and with invisible characters", () => {
    const property = fc.property(fc.uint8Array({ minLength: 20, maxLength: 20 }), (bytes) => {
      const address = getAddress(hexlify(bytes));
      const texts = [address, address.toLowerCase(), address.toUpperCase(), `\u200e${address}\u00a0\r\n`];
      for (const text of texts) expect(parseAddress(text)).to.equal(address);
    });
    fc.assert(property, SEEDED);
  });

  it("rejects everything else, including the forms that ethers would convert", () => {
    expectRefusals(parseAddress, {
      NOT_AN_ADDRESS: [
        ADDRESS.slice(2),
        ADDRESS.slice(0, -1),
        `${ADDRESS}0`,
        ADDRESS.replace("1", "l"),
        `eth:${ADDRESS}`,
        "XE7338O073KYGTWWZN0F2WZ0R8PX5ZPPZS",
        "9.77E+47",
      ],
      BAD_CHECKSUM: [ADDRESS.replace("12", "21")],
    });
  });
});

describe("parsePrivateKey", () => {
  it("reads back a key with or without 0x", () => {
    const property = fc.property(fc.bigInt(1n, N - 1n), (number) => {
      const key = toBeHex(number, 32);
      for (const text of [key, `\ufeff${key.slice(2).toUpperCase()}\r\n`]) expect(parsePrivateKey(text)).to.equal(key);
    });
    fc.assert(property, SEEDED);
  });

  it("rejects what is not a key, without quoting it", () => {
    const texts = [ADDRESS, toBeHex(0, 32), toBeHex(N, 32), `${"7".repeat(63)}g`, "apple ".repeat(12)];
    expectRefusals(parsePrivateKey, { NOT_A_KEY: texts });
    for (const text of texts) {
      expect(() => parsePrivateKey(text))
        .to.throw()
        .with.property("message")
        .that.does.not.include(text.slice(2, 12));
    }
  });
});

describe("parseBoolean", () => {
  it("reads each spelling in any letter case", () => {
    const property = fc.property(fc.boolean(), fc.nat(3), fc.nat(31), (value, spelling, capitals) => {
      const word = (value ? ["true", "yes", "on", "1"] : ["false", "no", "off", "0"])[spelling] ?? "";
      const text = word.replace(/./g, (letter, at: number) => ((capitals >> at) & 1 ? letter.toUpperCase() : letter));
      expect(parseBoolean(text)).to.equal(value);
    });
    fc.assert(property, SEEDED);
  });

  it("rejects a typo", () => {
    expectRefusals(parseBoolean, { NOT_A_BOOLEAN: ["flase", "2", "null", "true false"], EMPTY: [""] });
  });
});

describe("parseTime", () => {
  it("reads back Unix seconds and ISO 8601 in any zone", () => {
    const zones = fc.integer({ min: -48, max: 56 });
    const property = fc.property(fc.integer({ min: 10 ** 9, max: 10 ** 10 - 1 }), zones, (seconds, quarters) => {
      const offset = new Date(Math.abs(quarters) * 900_000).toISOString().slice(11, 16);
      const clock = new Date(1_000 * (seconds + 900 * quarters)).toISOString().slice(0, 19);
      const iso = new Date(1_000 * seconds).toISOString();
      const zoned = `${clock}${quarters < 0 ? "-" : "+"}${offset}`;
      for (const text of [`${seconds}`, iso, iso.replace("T", " ").replace(".000Z", " UTC"), zoned]) {
        expect(parseTime(text), text).to.equal(BigInt(seconds));
      }
    });
    fc.assert(property, SEEDED);
  });

  it("uses the default zone only for a time that names none", () => {
    expect(parseTime("2028/2/29", "UTC")).to.equal(1_835_395_200n);
    expect(parseTime("2028-02-29 8:00 UTC+8", "local")).to.equal(1_835_395_200n);
    expect(parseTime("2028-02-29T08:30", "local")).to.equal(BigInt(new Date(2028, 1, 29, 8, 30).getTime() / 1_000));
  });

  it("never turns a typo into another time", () => {
    expectRefusals(parseTime, {
      NO_SUCH_TIME: ["2027-02-29T12:00Z", "2027-13-01T12:00Z", "2027-01-30T24:00Z", "2027-01-30T12:60Z"],
      NO_TIME_ZONE: ["2027-01-31", "2027-01-31T12:00:00"],
      NOT_A_TIME: ["2027", "20270131", "1835438400000", "01/02/2027", "0027-01-31T12:00Z", "2027-01-311", "soon"],
    });
    expectRefusals((text) => parseTime(text, "UTC"), {
      NOT_A_TIME: ["2027-01-31 3:00 PM", "2027-01-31 12:00 CST", "2027-01-31-12:00", "2027-01-31T12:00+25:00"],
    });
  });
});

describe("parseDuration", () => {
  it("adds up its parts, and reads a bare number in the given unit", () => {
    const property = fc.property(fc.nat(999), fc.nat(999), fc.nat(999), (days, hours, minutes) => {
      const total = BigInt((24 * days + hours) * 60 + minutes);
      expect(parseDuration(`${days}d${hours}h${minutes}m`, "seconds")).to.equal(60n * total);
      expect(parseDuration(`${days} Days ${hours} hours ${minutes} min`, "minutes")).to.equal(total);
      expect(parseDuration(`${total}`, "minutes")).to.equal(total);
    });
    fc.assert(property, SEEDED);
    expect(parseDuration("1,5 h", "minutes")).to.equal(90n);
  });

  it("rejects months, unknown units and fractions of its unit", () => {
    expectRefusals((text) => parseDuration(text, "days"), {
      NOT_A_DURATION: ["1M", "2 months", "1y", "d", "1d30", "1e3"],
      NOT_WHOLE: ["36h", "1.5", "1:30"],
      AMBIGUOUS_AMOUNT: ["1,000", "1.000 days"],
      NEGATIVE: ["-1d"],
    });
  });
});
