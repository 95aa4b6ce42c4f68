package org.apache.zookeeper.metrics.prometheus;

import java.util.Properties;
import org.apache.zookeeper.metrics.impl.DefaultMetricsProvider;

/**
 * Replaces the provider of Apache's binary release, which Debian's package does not contain. Accepts the same configuration and
 * behaves like the default provider, so that the rest of a file can be tested.
 */
public class PrometheusMetricsProvider extends DefaultMetricsProvider {
  @Override
  public void configure(Properties configuration) {
    Integer.parseInt(configuration.getProperty("httpPort", "7000"));
  }
}
