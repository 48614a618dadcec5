import { once } from "node:events";
import { connect, type AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect } from "chai";
import type { FileAvailability } from "../../../protocol/api/fileServerApi";
import { digestOf } from "../../../protocol/files/cid";
import { createSeeder } from "../../../services/files/torrent/seeder";
import { PIECE_BYTES } from "../../../services/files/torrent/torrents";
import { BOB, FileServerScene, signal } from "../../support/fileServerScene";
import { cid, fill, infoHash, size } from "../../vectors/torrent.json";

const FILE = Buffer.alloc(size, fill);
const hex = (...parts: string[]): Buffer => Buffer.from(parts.join(""), "hex");

describe("File server: torrents", () => {
  const town = new FileServerScene();
  let started: Awaited<ReturnType<FileServerScene["start"]>>;
  before(async () => {
    started = await town.start({ seeding: { address: "203.0.113.7", port: 6_881, host: "127.0.0.1" } });
    town.list(BOB, FILE);
    await started.put([FILE], { account: BOB });
    await started.host.seed(signal);
  });
  after(() => town.stop());

  it("serves a file's torrent with the expected info hash and this site as web seed, and announces only this server as a peer", async () => {
    const read = async (path: string) => Buffer.from(await (await fetch(started.url + path)).arrayBuffer());
    const { magnet } = JSON.parse(`${await read(`/files/${cid}/servers`)}`) as FileAvailability;
    expect(magnet).to.include(`xt=urn:btih:${infoHash}&`);
    expect(`${await read(`/torrents/${cid}`)}`).to.include(`${started.url}/files/${cid}`);
    expect((await read("/announce?info_hash=%b9%ff&port=1")).toString("latin1")).to.equal(
      "d8:intervali1800e5:peers6:\xcb\0\x71\x07\x1a\xe1e",
    );
  });

  it("keeps only a torrent's own bytes in memory, and not Node's pool of small buffers", async () => {
    const { pieces } = (await started.host.torrents.of(cid))?.info as { readonly pieces: Uint8Array };
    expect(pieces.buffer.byteLength).to.equal(pieces.length);
  });

  it("offers the torrent file but no magnet link if it does not seed", async () => {
    const { url, put } = await town.start();
    await put([FILE], { account: BOB });
    expect(await (await fetch(`${url}/files/${cid}/servers`)).json()).to.deep.equal({ isHere: true, peers: [] });
    expect((await fetch(`${url}/torrents/${cid}`)).status).to.equal(200);
  });

  it("seeds pieces until a peer sends an oversized message, and stops seeding a blocked file", async () => {
    const { server, close } = createSeeder(started.host);
    await once(server.listen(0, "127.0.0.1"), "listening");
    const talk = (): Promise<Buffer> => {
      const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
      const request = hex("0000000d06", "00000005", "00000003", "00000040");
      socket.write(
        Buffer.concat([
          Buffer.from("\x13BitTorrent protocol"),
          hex("00".repeat(8), infoHash, "00".repeat(20)),
          request,
          hex("ffffffff"),
        ]),
      );
      return buffer(socket);
    };
    try {
      expect((await talk()).subarray(-64).equals(FILE.subarray(5 * PIECE_BYTES + 3, 5 * PIECE_BYTES + 67))).to.equal(
        true,
      );
      town.blocked = [digestOf(cid)];
      await started.refresh();
      expect(await talk()).to.have.lengthOf(0);
    } finally {
      await close();
    }
  });
});
