import type * as z from "zod";
import { loadSettings, parseSettings } from "../../../runtime/config/settings";
import { PROXY } from "../../proxy/declaration";
import { siteSettings } from "../../site/siteSettings";
import { webSectionFor } from "../../web/webConfig";
import { SUPERVISOR } from "../declaration";
import { SERVICE_LIST, type SERVICES, type ServiceName } from "../services";

type Sections = { readonly [Name in ServiceName]: (typeof SERVICES)[Name]["declaration"]["settings"] };

const declarations = SERVICE_LIST.map(({ declaration }) => declaration);
const sections = Object.fromEntries(declarations.map(({ name, settings }) => [name, settings])) as Sections;
const highestOffset = Math.max(...declarations.map(({ portOffset }) => portOffset));

/** Schema of `site.yaml`. */
export const siteSchema = siteSettings.extend({
  ...sections,
  web: webSectionFor(highestOffset),
  proxy: PROXY.settings,
  monitor: SUPERVISOR.settings,
});

export type SiteFile = z.output<typeof siteSchema>;

/** Reads a site's configuration file, and passes its values to `use`, whose errors then name the file and the line. */
export const withSiteFile = <Result>(path: string, use: (file: SiteFile) => Result): Result =>
  loadSettings(path, "site", (text) => use(parseSettings(siteSchema, text)));
