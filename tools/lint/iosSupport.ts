import { createRequire } from "node:module";
import type { CompatData, Identifier } from "@mdn/browser-compat-data";
import { MINIMUM_BROWSER } from "../../protocol/minimumBrowser";

/** The oldest version of iOS on which the code that browsers load must run. */
export const OLDEST_IOS = MINIMUM_BROWSER.ios;

/** Answers which web APIs {@link OLDEST_IOS} lacks. An API that MDN's data does not list counts as supported. */
export interface IosSupport {
  /** The names of all missing APIs. Any other identifier needs no further check. */
  readonly suspects: ReadonlySet<string>;
  lacksGlobal(name: string): boolean;
  lacksStatic(owner: string, name: string): boolean;
  /** Returns true if the data lists the member for some of these interfaces, and it is missing from all of those. */
  lacksMember(owners: readonly string[], name: string): boolean;
  /** Checks an HTML element, or one of its attributes. */
  lacksHtml(tag: string, attribute?: string): boolean;
}

/** Returns true if a version in the data, such as `15.4` or `≤4`, is at most {@link OLDEST_IOS}. */
const isReached = (version: string | false | undefined): boolean =>
  parseFloat(String(version).replace("≤", "")) <= Number(OLDEST_IOS);

function isMissing(api: Identifier | undefined): boolean {
  const support = api?.__compat?.support.safari_ios;
  if (support === undefined) return false;
  const plain = [support].flat().filter((each) => (each.prefix ?? each.alternative_name ?? each.flags) === undefined);
  return !plain.some((each) => isReached(each.version_added) && !isReached(each.version_removed));
}

/** The data lists `onscrollend` as `scrollend_event`, and `URL.parse` as `parse_static`. */
const nameInCode = (key: string): string => key.replace(/^(.*)_event$/, "on$1").replace(/_static$/, "");

const memberOf = (owner: Identifier | undefined, name: string): Identifier | undefined =>
  owner?.[name] ?? owner?.[name.replace(/^on(.*)/, "$1_event")];

/** Loads MDN's browser compatibility data. */
export function readIosSupport(): IosSupport {
  const { api, html } = createRequire(__filename)("@mdn/browser-compat-data") as CompatData;
  const entries = [api, ...(Object.values(api) as Identifier[])].flatMap((owner) => Object.entries<Identifier>(owner));
  return {
    suspects: new Set(entries.filter(([, each]) => isMissing(each)).map(([key]) => nameInCode(key))),
    lacksGlobal: (name) => isMissing(api[name] ?? memberOf(api.Window, name)),
    lacksStatic: (owner, name) => isMissing(api[owner]?.[`${name}_static`]),
    lacksMember(owners, name) {
      const copies = owners.flatMap((owner) => memberOf(api[owner], name) ?? []);
      return copies.length > 0 && copies.every(isMissing);
    },
    lacksHtml(tag, attribute) {
      const element = html.elements?.[tag];
      if (attribute === undefined) return isMissing(element);
      return isMissing(element?.[attribute] ?? html.global_attributes?.[attribute]);
    },
  };
}
