import { readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect } from "chai";
import { APPS } from "../../../web/src/app/apps";
import { ROUTES } from "../../../web/src/app/routes";
import { currentTab, mainTabs } from "../../../web/src/app/tabs";
import {
  appsOn,
  installApps,
  installedApps,
  menuLinks,
  nameServiceOn,
  remoteItemsOn,
  type DirectoryEntry,
  type Menu,
  type WebApp,
} from "../../../web/src/chain/webApps";
import { CORE_ENTRIES } from "../../../web/src/features/directory/coreEntries";
import { SOURCES } from "../../support/web/texts";

const MENUS: readonly Menu[] = ["earn", "explorer", "governance", "market", "wallet"];

/** Returns a home chain on which exactly these applications are deployed. */
const homeWith = (apps: readonly WebApp[]) => ({
  optional: Object.fromEntries(apps.map(({ contract }) => [contract, `0x${"11".repeat(20)}`])),
});

/** Returns the paths that the menus and the main navigation link to. */
function linksWith(apps: readonly WebApp[]): readonly string[] {
  const home = homeWith(apps);
  const tabs = mainTabs(appsOn(home)).map(({ href }) => href);
  return [...tabs, ...MENUS.flatMap((menu) => Object.keys(menuLinks(home, menu)))];
}

const pathsOf = ({ pages = {} }: WebApp): readonly string[] => Object.keys(pages);

describe("Web app: optional applications", () => {
  const sources = readdirSync(SOURCES, { recursive: true, encoding: "utf8" }).filter((file) => /\.tsx?$/.test(file));
  const folders = sources.filter((file) => file.endsWith("webApp.ts")).map((file) => join(file, "../"));
  let previous: readonly WebApp[];

  before(() => {
    previous = installedApps();
    installApps(APPS);
  });
  after(() => installApps(previous));

  it("registers every application folder in APPS, each with a different contract", () => {
    expect(new Set(APPS.map(({ contract }) => contract)).size).to.equal(folders.length);
    expect(APPS).to.have.lengthOf(folders.length);
  });

  it("shows only the core navigation links if no optional application is deployed", () => {
    const home = homeWith([]);
    expect(appsOn(home)).to.deep.equal([]);
    expect(linksWith([])).to.deep.equal(["/", "/market", "/earn", "/wallet"]);
    expect([nameServiceOn(home), remoteItemsOn(home)]).to.deep.equal([undefined, undefined]);
  });

  it("hides the navigation links of an application that is not deployed, and keeps all other links", () => {
    for (const app of APPS) {
      const expected = linksWith(APPS).filter((path) => !pathsOf(app).includes(path));
      expect(linksWith(APPS.filter((other) => other !== app)), app.contract).to.have.members(expected);
    }
  });

  it("shows five main tabs if all applications are deployed", () => {
    expect(mainTabs(APPS).map(({ href }) => href)).to.deep.equal(["/", "/world", "/market", "/earn", "/wallet"]);
  });

  it("lists each application on the All apps page, with links to its own pages", () => {
    // Node.js cannot resolve the declarations' `import()` paths, which have no extension.
    const load = createRequire(__filename);
    for (const folder of folders) {
      const [app] = Object.values<WebApp>(load(join(SOURCES, folder, "webApp.ts")));
      if (app?.pages === undefined) continue;
      const listed: readonly DirectoryEntry[] = app.directory
        ? load(join(SOURCES, folder, "directory.ts")).DIRECTORY
        : [];
      expect(listed, folder).to.have.length.above(0);
      expect(pathsOf(app)).to.include.members(listed.map(({ href }) => href));
    }
    expect(ROUTES.map(({ pattern }) => pattern)).to.include.members(CORE_ENTRIES.slice(1).map(({ href }) => href));
  });

  it("links to an application's pages if it is the only one deployed", () => {
    for (const app of APPS.filter(({ pages }) => pages)) {
      const added = linksWith([app]).filter((path) => !linksWith([]).includes(path));
      expect(added, app.contract).to.have.length.above(0);
      expect(pathsOf(app)).to.include.members(added);
    }
  });

  it("routes each application's paths to that application, without an earlier route shadowing them", () => {
    for (const app of APPS) {
      for (const path of pathsOf(app)) {
        const first = ROUTES.find(({ pattern }) => new RegExp(`^${pattern.replace(":id", "[^/]+")}$`).test(path));
        expect(first, path).to.include({ pattern: path, app });
      }
    }
  });

  it("highlights the main tab that the current page belongs to", () => {
    const apps: readonly WebApp[] = [
      { contract: "EAS", pages: { "/own/:id": ROUTES[0]!.load }, parentTab: "/earn" },
      { contract: "EAS", pages: { "/side": ROUTES[0]!.load }, tab: { href: "/tab", name: "Tab", icon: "play" } },
    ];
    const tabs = ["/own/1", "/side", "/", "/table/1", "/wallet/send"].map((path) => currentTab(apps, path));
    expect(tabs).to.deep.equal(["/earn", "/tab", "/", "/", "/wallet"]);
    expect(currentTab(APPS, "/market/land")).to.equal("/market");
  });

  it("has no hard-coded link from a core file to an optional application's path", () => {
    const paths = APPS.flatMap(pathsOf).filter((path) => !path.includes(":"));
    const mentions = sources
      .filter((file) => !folders.some((folder) => file.startsWith(folder)))
      .flatMap((file) => {
        const text = readFileSync(join(SOURCES, file), "utf8");
        return paths.filter((path) => new RegExp(`["\`]${path}["\`?]`).test(text)).map((path) => `${file}: ${path}`);
      });
    expect(mentions).to.deep.equal([]);
  });
});
