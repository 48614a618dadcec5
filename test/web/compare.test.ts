import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { createLog } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import { webSettings } from "../../services/web/webConfig";
import { buildWeb } from "../../services/web/webServer";
import { differencesOf } from "../../web/compare";
import { temporaryFolder } from "../support/temporaryFolder";

const PAGE = '<title>COS</title><script type="module" src="/assets/a.js"></script>';
const BUILD = { "paths.json": '["/", "/table/:id"]', "index.html": PAGE, "assets/a.js": "a", "assets/b.js": "b" };

function pagesOf(files: Readonly<Record<string, string | Uint8Array | undefined>>): string {
  const folder = temporaryFolder("pages-");
  mkdirSync(join(folder, "assets"));
  for (const [name, content] of Object.entries(files)) if (content) writeFileSync(join(folder, name), content);
  return folder;
}

describe("differencesOf (compare a live site with a local build)", () => {
  async function compare(changes: Parameters<typeof pagesOf>[0]): Promise<readonly string[]> {
    const nowhere = "http://127.0.0.1:9";
    const web = await buildWeb(
      {
        ...webSettings.parse({}),
        host: "",
        port: 0,
        appDirectory: pagesOf({ ...BUILD, ...changes }),
        sequencer: nowhere,
        sponsor: nowhere,
        indexer: nowhere,
        files: nowhere,
        rpcUrl: nowhere,
        otherChains: {},
        network: () => ({ state: "starting", name: "", stake: "0", steps: [] }),
      },
      systemClock,
      createLog({ operator: "test", level: "silent" }, process.stdout),
    );
    const origin = await web.listen({ host: "127.0.0.1", port: 0 });
    return differencesOf(origin, pagesOf(BUILD)).finally(() => web.close());
  }

  it("reports no difference if the site serves the same files", async () => {
    expect(await compare({ "assets/a.js.gz": gzipSync("a") })).to.deep.equal([]);
  });

  it("ignores Open Graph link preview tags, but reports tampering that imitates them", async () => {
    const tag = '<meta property="og:title" content="Heist" />';
    const after = (place: string, text: string): string => PAGE.replace(place, place + text);
    expect(await compare({ "index.html": after("</title>", `\n  ${tag}${tag}`) })).to.deep.equal([]);
    const tampered = [
      ...['src="', "<script", 'a.js">', "<title>", "</script>"].map((place) => after(place, tag)),
      after("</title>", tag.replace(" />", ' http-equiv="refresh" />')),
      after("</title>", tag.replace(" ", "\v")),
    ];
    for (const page of tampered) expect(await compare({ "index.html": page }), page).to.have.lengthOf(2);
  });

  it("reports a changed page, a missing file, and a file whose compressed version differs", async () => {
    const changes = { "index.html": "theft", "assets/a.js.gz": gzipSync("theft"), "assets/b.js": undefined };
    expect(await compare(changes)).to.have.members([
      "/: other content",
      "/table/1: other content",
      "/assets/a.js: other content",
      "/assets/b.js: status 404",
    ]);
  });
});
