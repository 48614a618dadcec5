import { cidIn, type FileId } from "../../../../protocol/files/cid";
import { MOST_BYTES, parseFile, workSchema, type Work } from "../../../../protocol/world/scene";
import { fetchBlock, fetchFile } from "../../../../sdk/files/fetchFile";
import { server } from "../../shell/networkState";
import type { Limits } from "../models/readModels";
import { ContentError } from "../models/refusal";
