module raftscope/export/readback

go 1.26.0

require raftscope v0.0.0

require github.com/klauspost/compress v1.21.0 // indirect

replace raftscope => ../..
