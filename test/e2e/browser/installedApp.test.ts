import { join } from "node:path";
import { Readable } from "node:stream";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { createLog } from "../../../runtime/log/log";
import { startPush } from "../../../services/push/startPush";
import { PushDevice } from "../../support/pushDevice";
import { temporaryFolder } from "../../support/temporaryFolder";
import { audit } from "./audit";
import { newPerson, startBrowser } from "./person";
import { playground } from "./playground";

describe("The installed app", () => {
});
