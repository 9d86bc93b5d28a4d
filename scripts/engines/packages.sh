# Uses Debian's packages without installing them.

# Usage: unpack_debian WORK TARGET PACKAGE…
# Dependencies are included unless this machine has them.
unpack_debian() {
  local work=$1 target=$2 file
  local apt=(apt-get -qq -o Acquire::Retries=3 -o Debug::NoLocking=1 -o APT::Sandbox::User=root)
  apt+=(-o Dir::State::lists="$work/lists" -o Dir::Cache="$work")
  mkdir -p "$work/lists/partial" "$work/archives/partial" "$work/files"
  "${apt[@]}" update
  "${apt[@]}" install -y --download-only --reinstall --no-install-recommends "${@:3}"
  for file in "$work"/archives/*.deb; do dpkg-deb --extract "$file" "$work/files"; done
  mv "$work/files" "$target"
}

# Usage: overlay_packages WORK UNPACKED FOLDER…
# Makes the packages appear as if they were installed. Call it only in a mount namespace of your own.
overlay_packages() {
  local work=$1 files=$2 folder
  for folder in "${@:3}"; do
    mkdir -p "$files/$folder" "$work/$folder"/{upper,work}
    mount -t overlay overlay "/$folder" \
      -o "lowerdir=$files/$folder:/$folder,upperdir=$work/$folder/upper,workdir=$work/$folder/work"
  done
}

# Since Debian 13, Docker's client is a package of its own.
DOCKER_PACKAGES=('?exact-name(docker.io)|?exact-name(docker-cli)' containerd runc tini)
