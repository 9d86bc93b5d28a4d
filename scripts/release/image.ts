/**
 * A container image in the OCI layout, written without an engine. It has dikast and the libraries that Node needs, and
 * no shell. `docker load` and `podman load` read it.
 */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { version } from "../../src/host/version.ts";
import { sourcePackages } from "./debian.ts";
import { gzipLevel, installInto, type Packing, tarOptions, writeInto } from "./formats.ts";
import { imageLibraries } from "./image-libraries.ts";
import { debianArchitecture } from "./system-folder.ts";
import { tool } from "./tools.ts";

export const SOURCES_FILE = `dikast-${version()}-gpl-sources.tar`;
const USER = 1000;
/** Docker gives a new volume the owner of the folder that it is mounted on. */
const WRITABLE = ["data", "secrets/judge", "secrets/standby"];
const MEDIA = "application/vnd.oci.image";

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

const digestOf = (bytes: Uint8Array): string => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
const pathOf = ({ digest }: Pick<Descriptor, "digest">): string => `blobs/${digest.replace(":", "/")}`;

export async function image({ folder, system, file, scratch, isQuick }: Packing): Promise<void> {
  const [layout = "", app = "", data = ""] = ["layout", "app", "data"].map((name) => path.join(scratch, name));
  const blob = (type: string, bytes: Uint8Array): Descriptor => {
    const digest = digestOf(bytes);
    writeInto(layout, pathOf({ digest }), bytes);
    return { mediaType: `${MEDIA}.${type}`, digest, size: bytes.length };
  };
  const json = (type: string, value: object): Descriptor => blob(type, Buffer.from(JSON.stringify(value)));

  const architecture = debianArchitecture(system);
  const libraries = await imageLibraries(architecture, isQuick);
  await installInto(app, folder);
  const notice = [
    "This image has unchanged libraries from Debian. Their licences are in /usr/share/doc, and their source packages are:",
    sourcePackages(libraries).join("\n"),
    `These are in ${SOURCES_FILE}, which is published beside the image, and at https://snapshot.debian.org.\n`,
  ];
  writeInto(app, "usr/lib/dikast/licenses/debian.txt", notice.join("\n\n"));
  // For health checks, since the image has no other program.
  symlinkSync("../lib/dikast/runtime/node", path.join(app, "usr", "bin", "node"));
  writeInto(app, "etc/passwd", `root:x:0:0::/root:/sbin/nologin\ndikast:x:${USER}:${USER}::/data:/sbin/nologin\n`);
  writeInto(app, "etc/group", `root:x:0:\ndikast:x:${USER}:\n`);
  await tool("chmod", ["-R", "go=u,go-w", app]);
  for (const name of WRITABLE) mkdirSync(path.join(data, name), { recursive: true });

  const sources = [
    [libraries, ["."], 0],
    [app, ["."], 0],
    [data, ["data", "secrets"], USER],
  ] as const;
  const layers: Descriptor[] = [];
  const uncompressed: string[] = [];
  for (const [cwd, members, owner] of sources) {
    const tar = path.join(scratch, "layer.tar");
    await tool("tar", [...tarOptions(owner), "--file", tar, ...members], { cwd });
    const bytes = readFileSync(tar);
    uncompressed.push(digestOf(bytes));
    layers.push(blob("layer.v1.tar+gzip", gzipSync(bytes, { level: gzipLevel(isQuick) })));
  }

  const config = json("config.v1+json", {
    architecture,
    os: "linux",
    created: new Date().toISOString(),
    config: {
      User: `${USER}:${USER}`,
      Env: ["PATH=/usr/bin", "HOME=/data", "DIKAST_DATA_DIR=/data"],
      Entrypoint: ["/usr/bin/dikast"],
      WorkingDir: "/data",
      Volumes: { "/data": {} },
      Labels: { "org.opencontainers.image.title": "dikast", "org.opencontainers.image.version": version() },
    },
    rootfs: { type: "layers", diff_ids: uncompressed },
  });
  const manifest = json("manifest.v1+json", {
    schemaVersion: 2,
    mediaType: `${MEDIA}.manifest.v1+json`,
    config,
    layers,
  });
  const annotations = {
    "org.opencontainers.image.ref.name": "dikast:latest",
    "io.containerd.image.name": "docker.io/library/dikast:latest",
  };
  const manifests = [{ ...manifest, platform: { architecture, os: "linux" }, annotations }];
  writeInto(layout, "oci-layout", JSON.stringify({ imageLayoutVersion: "1.0.0" }));
  writeInto(layout, "index.json", JSON.stringify({ schemaVersion: 2, mediaType: `${MEDIA}.index.v1+json`, manifests }));
  // Docker without containerd's image store reads only this.
  const forDocker = { Config: pathOf(config), RepoTags: ["dikast:latest"], Layers: layers.map(pathOf) };
  writeInto(layout, "manifest.json", JSON.stringify([forDocker]));
  await tool("tar", [...tarOptions(), "--file", file, "oci-layout", "index.json", "manifest.json", "blobs"], {
    cwd: layout,
  });
}
