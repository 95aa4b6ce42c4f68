/**
 * Tools read the version from srvr, stat, mntr and envi to decide which features they can use: kazoo takes the leading
 * digits of `zookeeper.version`, Telegraf those of `zk_version`, and others match `([^-]+)-` after `Zookeeper version:
 * `. The text therefore starts with the Apache release whose client protocol this server speaks, followed by a dash and
 * this server's name.
 */
export const SERVER_VERSION = '3.8.0-zktune'
