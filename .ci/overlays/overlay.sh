# Functions that write an overlay for go build into the folder $out. They keep the workarounds for emulators out of the product.

replaced=()

# replace FILE WITH: an empty WITH removes the file.
replace() { replaced+=("\"$PWD/$1\": \"$2\""); }

# edit FILE SED_SCRIPT [AS]: it fails if the script no longer matches.
edit() {
  local copy=$out/${1//\//_}
  sed "$2" "$1" > "$copy"
  if cmp -s "$1" "$copy"; then
    echo "$1: nothing matches $2" >&2
    exit 1
  fi
  replace "${3:-$1}" "$copy"
}

# overlay writes the file, and prints its path.
overlay() {
  local IFS=,
  echo "{\"Replace\": {${replaced[*]}}}" > "$out/overlay.json"
  echo "$out/overlay.json"
}
