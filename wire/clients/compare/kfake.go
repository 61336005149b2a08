// Serves three brokers of kfake until the process is killed.
package main

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	cluster := kfake.MustCluster(kfake.NumBrokers(3), kfake.AllowAutoTopicCreation())
	fmt.Println("bootstrap.servers=" + strings.Join(cluster.ListenAddrs(), ","))
	select {}
}
