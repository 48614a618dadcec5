import { RELAYER } from "../../relayer/declaration";
import type { Declaration } from "../../runtime/declaration";
import { PROXY } from "../proxy/declaration";
import { SUPERVISOR } from "./declaration";
import { SERVICE_LIST } from "./services";

/** The declarations of the relayer and of every process of a site. */
export const DECLARATIONS: readonly Declaration[] = [
  RELAYER,
  SUPERVISOR,
  PROXY,
  ...SERVICE_LIST.map(({ declaration }) => declaration),
];
